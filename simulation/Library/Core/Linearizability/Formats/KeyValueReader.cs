// Histories of a key-value store, with :get, :put and :append:
//
//   {:process 0, :type :invoke, :f :append, :key "4", :value "x 0 1 y"}
//
// A get is invoked with nil, and returns "" for a key that was never written.

using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Reads histories of a key-value store with string values.</summary>
internal static class KeyValueReader
{
    public static IReadOnlyList<Operation<KeyValueAction>> Read(IEnumerable<string> lines)
    {
        var history = new HistoryBuilder<KeyValueAction>();
        foreach (JepsenEvent read in JepsenHistory.Read(lines))
        {
            Add(read, history);
        }

        return history.Build(static action => action.Kind == KeyValueActionKind.Get);
    }

    private static void Add(JepsenEvent read, HistoryBuilder<KeyValueAction> history)
    {
        KeyValueAction action = ActionOf(read);
        if (read.IsInvocation)
        {
            history.Call(read.Line, read.Client, action.Kind == KeyValueActionKind.Get ? action with { Text = string.Empty } : action);
            return;
        }

        KeyValueAction asked = history.Asked(read.Line, read.Client);
        if (asked.Kind != action.Kind || asked.Key != action.Key || (asked.Kind != KeyValueActionKind.Get && asked.Text != action.Text))
        {
            throw read.Wrong("the response does not match this client's call");
        }

        switch (read.Type)
        {
            case ":ok":
                history.Return(read.Line, read.Client, _ => action with { Outcome = Outcome.Done });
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

    private static KeyValueAction ActionOf(JepsenEvent read)
    {
        KeyValueActionKind kind = read.Function switch
        {
            ":get" => KeyValueActionKind.Get,
            ":put" => KeyValueActionKind.Put,
            ":append" => KeyValueActionKind.Append,
            _ => throw read.Wrong($"there is no operation '{read.Function}'; expected :get, :put and :append"),
        };
        if (read.Value is null && (kind != KeyValueActionKind.Get || read.Type == ":ok"))
        {
            throw read.Wrong("a value is missing; nil is the value of a get that has no answer yet");
        }

        return new KeyValueAction(
            kind, TextOf(read, ":key", read.Key), read.Value is null ? string.Empty : TextOf(read, ":value", read.Value), Outcome.Unknown);
    }

    private static string TextOf(JepsenEvent read, string name, object? value) =>
        value is string or long or EdnWord ? value.ToString()!
            : throw read.Wrong($"{name} is missing, or neither a text nor a whole number");
}
