using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Search;

/// <summary>Parses an element filter: an id, an array of ids, or an object with conditions.</summary>
internal static class FilterJson
{
    private static readonly string[] Comparisons = ["is", "prefix", "from", "to"];

    /// <summary>Parses a filter.</summary>
    /// <param name="filter">The JSON value.</param>
    /// <param name="name">The name of the member that holds the filter, for error messages.</param>
    /// <param name="kind">Whether the filter selects nodes or edges.</param>
    public static ElementFilter Read(JsonElement filter, string name, ElementKind kind)
    {
        if (filter.ValueKind != JsonValueKind.Object)
        {
            return new ElementFilter(kind) { Ids = [.. MemberReading.OneOrMany(filter).Select(id => ReadId(id, name))] };
        }

        var members = new JsonMembers(filter, $"'{name}'");
        string label = kind == ElementKind.Node ? "label" : "type";
        var read = new ElementFilter(kind)
        {
            Name = members.Find(label) is null ? null : members.Text(label),
            Properties = ReadConditions(members),
        };
        members.Finish();
        return read;
    }

    /// <summary>Reads the member 'where': an object with a condition for each property.</summary>
    public static ImmutableArray<PropertyFilter> ReadConditions(JsonMembers members)
    {
        if (members.Find("where") is not { } where)
        {
            return [];
        }

        // The constructor rejects duplicate members; any names are allowed.
        _ = new JsonMembers(where, "'where'");
        return [.. where.EnumerateObject().Select(static property => new PropertyFilter(property.Name, ReadCondition(property)))];
    }

    private static PropertyCondition ReadCondition(JsonProperty property)
    {
        JsonElement condition = property.Value;
        try
        {
            return condition.ValueKind == JsonValueKind.Object
                && condition.EnumerateObject().Any(static member => Comparisons.Contains(member.Name))
                ? ReadComparison(condition)
                : PropertyCondition.Exactly(GraphJson.ReadValue(condition));
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            throw new FormatException(
                $"'{property.Name}' in 'where': {exception.Message}. A condition is a value, or an object with 'is', 'prefix', or 'from' "
                    + "and 'to'",
                exception);
        }
    }

    private static PropertyCondition ReadComparison(JsonElement condition)
    {
        var members = new JsonMembers(condition, "a condition");
        (PropertyValue? value, PropertyValue? prefix) = (Value(members, "is"), Value(members, "prefix"));
        (PropertyValue? from, PropertyValue? to) = (Value(members, "from"), Value(members, "to"));
        members.Finish();
        return (value, prefix, from ?? to) switch
        {
            ({ } exact, null, null) => PropertyCondition.Exactly(exact),
            (null, { } start, null) => PropertyCondition.StartsWith(start),
            (null, null, not null) => PropertyCondition.Between(from, to),
            _ => throw new FormatException("it has several of 'is', 'prefix', and 'from' with 'to', or none with a value"),
        };
    }

    private static PropertyValue? Value(JsonMembers members, string name) =>
        members.Find(name) is { } value ? GraphJson.ReadValue(value) : null;

    private static ElementId ReadId(JsonElement id, string name)
    {
        string text = id.ValueKind == JsonValueKind.String ? id.GetString()! : id.GetRawText();
        return ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong number)
            ? new ElementId(number)
            : throw new FormatException($"'{name}' is an id such as \"8192\", an array of ids, or an object with conditions");
    }
}
