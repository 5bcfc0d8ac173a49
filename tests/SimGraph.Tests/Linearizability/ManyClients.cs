using System.Globalization;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Tests.Linearizability;

/// <summary>
/// Generates a history of fifty concurrent clients that read and append to ten keys. One late read of each key is stale, so no key is
/// linearizable. The search needs about a thousand states to prove this for some keys, and a hundred thousand for others.
/// </summary>
internal static class ManyClients
{
    private const int Clients = 50;
    private const int Keys = 10;
    private const int Length = 1000;
    private const int Reach = 40;

    public static List<Operation<KeyValueAction>> History(int seed)
    {
        var random = new Random(seed);
        string[] empty = [.. Enumerable.Repeat(string.Empty, Keys)];
        List<Operation<KeyValueAction>> history = RandomHistory.Of(random, empty, Clients, Length, Act, new KeyValueModel().Forget, Reach);
        for (int key = 0; key < Keys; key++)
        {
            IEnumerable<int> answered = Enumerable.Range(0, history.Count).Where(i => IsAnsweredRead(history[i], key));
            int[] reads = [.. answered.OrderBy(i => history[i].CalledAt)];
            Operation<KeyValueAction> late = history[reads[^5]];
            string old = history[reads[reads.Length / 2]].Action.Text;
            history[reads[^5]] = late with { Action = late.Action with { Text = old } };
        }

        return history;
    }

    private static bool IsAnsweredRead(Operation<KeyValueAction> operation, int key) =>
        operation.Action.Kind == KeyValueActionKind.Get && !operation.IsPending && operation.Action.Key == $"k{key}";

    private static (KeyValueAction, string[]) Act(Random random, string[] texts)
    {
        int key = random.Next(texts.Length);
        string text = string.Create(CultureInfo.InvariantCulture, $"{random.Next(1_000_000)}.");
        KeyValueActionKind kind = random.Next(10) switch
        {
            < 4 => KeyValueActionKind.Get,
            < 9 => KeyValueActionKind.Append,
            _ => KeyValueActionKind.Put,
        };
        string[] next = [.. texts];
        next[key] = kind switch
        {
            KeyValueActionKind.Put => text,
            KeyValueActionKind.Append => texts[key] + text,
            _ => texts[key],
        };
        return (new KeyValueAction(kind, $"k{key}", kind == KeyValueActionKind.Get ? texts[key] : text, Outcome.Done), next);
    }
}
