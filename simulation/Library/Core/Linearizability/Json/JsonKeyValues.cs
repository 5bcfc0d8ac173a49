using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>Interprets a history in JSON as one of a key-value store. A missing key has the empty string as its value.</summary>
internal static class JsonKeyValues
{
    public static IReadOnlyList<JsonFunction> Functions { get; } =
    [
        new("get", Argument: null, JsonShape.Any),
        new("put", JsonShape.NotNull, Result: null),
        new("append", JsonShape.NotNull, Result: null),
        new("delete", Argument: null, Result: null),
    ];

    public static JudgedHistory Judge(JsonHistory history, string title, JudgeLimits limits)
    {
        Operation<KeyValueAction>[] all = [.. history.Operations.Select(static operation => operation.With(ActionOf(operation)))];
        return JudgedHistory.Of(new KeyValueModel(), all, title, limits, history.Legend);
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
