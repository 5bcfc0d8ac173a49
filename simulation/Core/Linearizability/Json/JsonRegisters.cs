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

    public static JudgedHistory Judge(JsonHistory history, string title, CheckLimits limits)
    {
        var registers = new JsonRegisters();
        Operation<RegisterAction>[] all = [.. history.Operations.Select(operation => operation.With(registers.ActionOf(operation)))];
        return JudgedHistory.Of(new RegisterModel(registers._values), WithoutUnobserved(all), title, limits, history.Legend);
    }

    // Each write with an unknown outcome can double the search, and an outage causes hundreds. If no operation that can follow it needs
    // its value, any valid order stays valid without it. That would not hold with refused operations, which this format does not have.
    private static Operation<RegisterAction>[] WithoutUnobserved(Operation<RegisterAction>[] all)
    {
        var neededUntil = new Dictionary<(string? Key, long? Value), long>();
        foreach ((_, RegisterAction action, _, long end) in all)
        {
            if (action is { Kind: RegisterActionKind.CompareAndSet } or { Kind: RegisterActionKind.Read, Outcome: Outcome.Done })
            {
                (string?, long?) needed = (action.Key, action.Kind == RegisterActionKind.Read ? action.Value : action.Expected);
                neededUntil[needed] = Math.Max(end, neededUntil.GetValueOrDefault(needed));
            }
        }

        return Array.FindAll(all, operation => !operation.IsPending || (operation.Action.Kind != RegisterActionKind.Read
            && neededUntil.GetValueOrDefault((operation.Action.Key, operation.Action.Value)) > operation.CalledAt));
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
