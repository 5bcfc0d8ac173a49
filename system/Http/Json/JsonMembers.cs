using System.Globalization;
using System.Text.Json;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Json;

/// <summary>Reads the members of a JSON object by name and type. Any member left unread at the end is an error.</summary>
internal sealed class JsonMembers
{
    private readonly JsonElement _members;
    private readonly string _owner;
    private readonly HashSet<string> _read = [];

    /// <param name="members">The JSON object.</param>
    /// <param name="owner">The name of the object in error messages.</param>
    /// <exception cref="FormatException">
    /// The value is not an object, or has a duplicate member, for which JSON defines no meaning.
    /// </exception>
    public JsonMembers(JsonElement members, string owner)
    {
        _members = members.ValueKind == JsonValueKind.Object ? members
            : throw new FormatException($"{owner} is an object, not {Name(members.ValueKind)}");
        _owner = owner;
        HashSet<string> given = [];
        foreach (JsonProperty member in members.EnumerateObject())
        {
            if (!given.Add(member.Name))
            {
                throw new FormatException($"{owner} has '{member.Name}' twice");
            }
        }
    }

    /// <summary>Returns a member, or null if it is missing or JSON null.</summary>
    public JsonElement? Find(string name)
    {
        _read.Add(name);
        return _members.TryGetProperty(name, out JsonElement member) && member.ValueKind != JsonValueKind.Null ? member : null;
    }

    public string Text(string name) =>
        Require(name) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : throw Wrong(name, "a text");

    /// <summary>Reads an integer. A string is also accepted, since JavaScript has no other way to write a large integer.</summary>
    public long Integer(string name) => Require(name) is { ValueKind: JsonValueKind.Number or JsonValueKind.String } number
        && long.TryParse(number.ToString(), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long integer)
        ? integer
        : throw Wrong(name, "an integer of 64 bits");

    public PropertyValue Value(string name) => GraphJson.ReadValue(Require(name));

    /// <summary>Reads a property map; empty if the member is missing.</summary>
    public PropertyMap Properties(string name) => Find(name) is { } properties ? ReadProperties(properties, name) : PropertyMap.Empty;

    /// <summary>Reads a label set; empty if the member is missing.</summary>
    public LabelSet Labels(string name)
    {
        if (Find(name) is not { } labels)
        {
            return LabelSet.Empty;
        }

        return labels.ValueKind == JsonValueKind.Array
            && labels.EnumerateArray().All(static label => label.ValueKind == JsonValueKind.String)
            ? LabelSet.Of([.. labels.EnumerateArray().Select(static label => label.GetString()!)])
            : throw Wrong(name, "an array of texts");
    }

    /// <summary>Reads an element reference: an id, or #N for the element that operation N of the same command creates.</summary>
    public ElementReference Reference(string name)
    {
        JsonElement member = Require(name);
        string text = member.ValueKind is JsonValueKind.String ? member.GetString()! : member.GetRawText();
        if (text.StartsWith('#') && int.TryParse(text.AsSpan(1), NumberStyles.None, CultureInfo.InvariantCulture, out int ordinal)
            && ordinal < GraphLimits.OperationsPerCommandMax)
        {
            return ElementReference.CreatedBy(ordinal);
        }

        return ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong id)
            ? new ElementId(id)
            : throw Wrong(name, "an id such as \"8192\", or \"#0\" for what operation 0 of the command creates");
    }

    /// <summary>Checks that every member has been read.</summary>
    /// <exception cref="FormatException">The object has an unknown member.</exception>
    public void Finish()
    {
        foreach (JsonProperty member in _members.EnumerateObject())
        {
            if (!_read.Contains(member.Name))
            {
                throw new FormatException(
                    $"{_owner} has no '{member.Name}'; it has {string.Join(", ", _read.Order(StringComparer.Ordinal))}");
            }
        }
    }

    private static PropertyMap ReadProperties(JsonElement properties, string name) => properties.ValueKind == JsonValueKind.Object
        ? GraphJson.ReadProperties(properties)
        : throw new FormatException($"'{name}' is an object with a value for each key, not {Name(properties.ValueKind)}");

    private static string Name(JsonValueKind kind) => kind switch
    {
        JsonValueKind.Array => "an array",
        JsonValueKind.String => "a text",
        JsonValueKind.Number => "a number",
        JsonValueKind.Object => "an object",
        _ => kind.ToString().ToLowerInvariant(),
    };

    private JsonElement Require(string name) => Find(name) ?? throw new FormatException($"{_owner} lacks '{name}'");

    private FormatException Wrong(string name, string wanted) => new($"'{name}' of {_owner} is not {wanted}");
}
