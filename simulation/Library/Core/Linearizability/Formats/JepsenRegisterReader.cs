// Registers with :read, :write and :cas. In histories of many registers (jepsen.independent) each value is a pair of the register's key
// and its value.
//
// In the logs of Jepsen's etcd test, and as in Porcupine's test of the same logs, a :fail of a compare-and-set with its arguments is a
// response (the register holds another value). Any other :fail means that the operation did not happen. After :info the outcome stays
// unknown.

using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Reads histories of registers.</summary>
internal static class JepsenRegisterReader
{
    public static IReadOnlyList<Operation<RegisterAction>> Read(IEnumerable<string> lines)
    {
        var history = new HistoryBuilder<RegisterAction>();
        foreach (JepsenEvent read in JepsenHistory.Read(lines))
        {
            Add(read, history);
        }

        return history.Build(static action => action.Kind == RegisterActionKind.Read);
    }

    private static void Add(JepsenEvent read, HistoryBuilder<RegisterAction> history)
    {
        RegisterActionKind kind = KindOf(read);
        if (read.IsInvocation)
        {
            history.Call(read.Line, read.Client, ActionOf(read, kind) with { Outcome = Outcome.Unknown });
            return;
        }

        RegisterAction asked = history.Asked(read.Line, read.Client);
        if (asked.Kind != kind)
        {
            throw read.Wrong($"the response is for a {kind}, but the call was a {asked.Kind}");
        }

        switch (read.Type)
        {
            case ":ok":
                RegisterAction answer = ActionOf(read, kind);
                CheckSame(read, asked, answer);
                history.Return(read.Line, read.Client, _ => answer);
                break;
            case ":fail" when kind == RegisterActionKind.CompareAndSet && read is { IsMap: false, Value: not EdnWord }:
                CheckSame(read, asked, ActionOf(read, kind));
                history.Return(read.Line, read.Client, static action => action with { Outcome = Outcome.Refused });
                break;
            case ":fail":
                history.Drop(read.Line, read.Client);
                break;
            case ":info":
                history.GiveUp(read.Line, read.Client);
                break;
            default:
                throw read.Wrong($"'{read.Type}' is not an event type; expected :invoke, :ok, :fail and :info");
        }
    }

    private static RegisterActionKind KindOf(JepsenEvent read) => read.Function switch
    {
        ":read" => RegisterActionKind.Read,
        ":write" => RegisterActionKind.Write,
        ":cas" => RegisterActionKind.CompareAndSet,
        _ => throw read.Wrong($"there is no operation '{read.Function}'; expected :read, :write and :cas"),
    };

    private static RegisterAction ActionOf(JepsenEvent read, RegisterActionKind kind)
    {
        object? value = read.Value;
        string? key = read.Key?.ToString();
        bool isPair = value is List<object?> { Count: 2 } pair && (kind != RegisterActionKind.CompareAndSet || pair[1] is List<object?>);
        if (isPair)
        {
            key = ((List<object?>)value!)[0]?.ToString();
            value = ((List<object?>)value)[1];
        }

        RegisterAction action = (kind, value) switch
        {
            (RegisterActionKind.Read, null or long) => RegisterAction.Read((long?)value),
            (RegisterActionKind.Write, long written) => RegisterAction.Write(written),
            (RegisterActionKind.CompareAndSet, List<object?> and [long expected, long next]) =>
                RegisterAction.CompareAndSet(expected, next, Outcome.Done),
            _ => throw read.Wrong($"the value of {read.Function} is not a whole "
                + $"number{(kind == RegisterActionKind.CompareAndSet ? " before and one after" : string.Empty)}"),
        };
        return action with { Key = key };
    }

    private static void CheckSame(JepsenEvent read, RegisterAction asked, RegisterAction answered)
    {
        if (asked.Key != answered.Key || (asked.Kind != RegisterActionKind.Read && asked with { Outcome = Outcome.Done } != answered))
        {
            throw read.Wrong("the response has different arguments than the call");
        }
    }
}
