using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>Interprets a history in JSON as one of registers. Each distinct value gets a number.</summary>
internal sealed class JsonRegisters
{
    private readonly Dictionary<string, long> _numbers = new(StringComparer.Ordinal);
    private readonly List<string> _values = [];

    public static IReadOnlyList<JsonFunction> Functions { get; } =
    [
        new("read", Argument: null, JsonShape.Any),
        new("write", JsonShape.Any, Result: null),
        new("cas", JsonShape.Pair, Result: null) { Observes = true },
    ];

    public static JudgedHistory Judge(JsonHistory history, string title, JudgeLimits limits)
    {
        var registers = new JsonRegisters();
        Operation<RegisterAction>[] all = [.. history.Operations.Select(operation => operation.With(registers.ActionOf(operation)))];
        return JudgedHistory.Of(new RegisterModel(registers._values), all, title, limits, history.Legend);
    }

    private RegisterAction ActionOf(Operation<JsonCall> operation)
    {
        JsonCall call = operation.Action;
        Outcome outcome = operation.IsPending ? Outcome.Unknown : Outcome.Done;
        RegisterAction action = call.Function switch
        {
            "read" => new(RegisterActionKind.Read, NumberOf(call.Result), null, outcome),
            "write" => new(RegisterActionKind.Write, NumberOf(call.Argument), null, outcome),
            _ => new(RegisterActionKind.CompareAndSet, NumberOf(call.Argument.Items[1]), NumberOf(call.Argument.Items[0]), outcome),
        };
        return action with { Key = call.Key };
    }

    private long? NumberOf(JsonDatum value)
    {
        if (value.IsNull)
        {
            return null;
        }

        if (_numbers.TryAdd(value.Text, _values.Count))
        {
            _values.Add(value.Text);
        }

        return _numbers[value.Text];
    }
}
