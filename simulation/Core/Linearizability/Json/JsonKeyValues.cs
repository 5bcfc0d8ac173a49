using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>Interprets a history in JSON as one of a key-value store. A missing key has the empty string as its value.</summary>
internal static class JsonKeyValues
{
    /// <summary>The characters that may be searched for parts of values. After that, unknown writes are left to the search.</summary>
    private const long SearchedCharactersMax = 1L << 30;

    public static IReadOnlyList<JsonFunction> Functions { get; } =
    [
        new("get", Argument: null, JsonShape.Any),
        new("put", JsonShape.NotNull, Result: null),
        new("append", JsonShape.NotNull, Result: null),
        new("delete", Argument: null, Result: null),
    ];

    public static JudgedHistory Judge(JsonHistory history, string title, CheckLimits limits)
    {
        IEnumerable<Operation<KeyValueAction>> all = history.Operations.Select(static operation => operation.With(ActionOf(operation)));
        long characters = SearchedCharactersMax;
        var kept = new List<Operation<KeyValueAction>>();
        foreach (IGrouping<string, Operation<KeyValueAction>> key in all.GroupBy(static one => one.Action.Key, StringComparer.Ordinal))
        {
            HashSet<string> seen = [.. key.Where(static one => one.Action is { Kind: KeyValueActionKind.Get, Outcome: Outcome.Done })
                .Select(static one => one.Action.Text)];
            long length = seen.Sum(static text => text.Length + 1L);
            bool hasAppends = key.Any(static one => one.Action.Kind == KeyValueActionKind.Append);

            // As for registers: a write with an unknown outcome whose text no get has returned can count as failed.
            kept.AddRange(key.Where(one => !one.IsPending || (one.Action.Kind != KeyValueActionKind.Get && MayBeSeen(one.Action.Text))));

            bool MayBeSeen(string text) => seen.Contains(text)
                || (hasAppends && ((characters -= length) < 0 || seen.Any(value => value.Contains(text, StringComparison.Ordinal))));
        }

        return JudgedHistory.Of(new KeyValueModel(), kept, title, limits, history.Legend);
    }

    private static KeyValueAction ActionOf(Operation<JsonCall> operation)
    {
        JsonCall call = operation.Action;
        (KeyValueActionKind kind, JsonDatum value) = call.Function switch
        {
            "get" => (KeyValueActionKind.Get, call.Result),
            "put" => (KeyValueActionKind.Put, call.Argument),
            "append" => (KeyValueActionKind.Append, call.Argument),
            _ => (KeyValueActionKind.Put, JsonDatum.Null),
        };
        Outcome outcome = operation.IsPending ? Outcome.Unknown : Outcome.Done;
        return new KeyValueAction(kind, call.Key ?? string.Empty, value.IsNull ? string.Empty : value.Plain, outcome);
    }
}
