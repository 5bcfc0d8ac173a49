using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Search;

/// <summary>Reads the kinds of members that only queries have: keywords, booleans, and single values or arrays.</summary>
internal static class MemberReading
{
    /// <summary>Returns the elements of an array, or a single value as a sequence of one; empty if the member is missing.</summary>
    public static IEnumerable<JsonElement> OneOrMany(this JsonMembers members, string name) =>
        members.Find(name) is { } value ? OneOrMany(value) : [];

    /// <summary>Returns the elements of an array, or a single value as a sequence of one.</summary>
    public static IEnumerable<JsonElement> OneOrMany(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : [value];

    /// <summary>Reads a boolean; false if the member is missing.</summary>
    public static bool Flag(this JsonMembers members, string name, string owner) => members.Find(name) switch
    {
        null => false,
        { ValueKind: JsonValueKind.True or JsonValueKind.False } truth => truth.GetBoolean(),
        _ => throw new FormatException($"'{name}' of {owner} is not true or false"),
    };

    /// <summary>Reads a positive integer; null if the member is missing.</summary>
    public static int? Number(this JsonMembers members, string name) => members.Find(name) is null ? null
        : members.Integer(name) is >= 1 and <= int.MaxValue and var number ? (int)number
        : throw new FormatException($"'{name}' is not a number from 1 to {int.MaxValue}");

    public static float[] ReadVector(JsonElement vector, string name) => vector.ValueKind == JsonValueKind.Array
        && vector.GetArrayLength() > 0 && vector.EnumerateArray().All(static number => number.ValueKind == JsonValueKind.Number)
        ? [.. vector.EnumerateArray().Select(static number => number.GetSingle())]
        : throw new FormatException($"'{name}' is not an array of numbers");

    /// <summary>Reads the member 'direction', which defaults to outgoing.</summary>
    public static EdgeDirection Direction(this JsonMembers members, string owner) =>
        members.Word("direction", owner, ("out", EdgeDirection.Outgoing), ("in", EdgeDirection.Incoming), ("both", EdgeDirection.Both));

    /// <summary>Maps a keyword to its value; the first keyword is the default.</summary>
    public static T Word<T>(this JsonMembers members, string name, string owner, params ReadOnlySpan<(string Word, T Meaning)> words)
    {
        if (members.Find(name) is not { } value)
        {
            return words[0].Meaning;
        }

        foreach ((string word, T meaning) in words)
        {
            if (word.Length > 0 && value.ValueKind == JsonValueKind.String && value.ValueEquals(word))
            {
                return meaning;
            }
        }

        IEnumerable<string> wanted = words.ToArray().Where(static word => word.Word.Length > 0).Select(static word => $"\"{word.Word}\"");
        throw new FormatException($"'{name}' of {owner} is {string.Join(" or ", wanted)}, not {value.GetRawText()}");
    }
}
