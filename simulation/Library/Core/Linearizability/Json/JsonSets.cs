// Each element is judged on its own, so a read of the whole set counts as one membership test for each element. The search then never
// combines the unknown outcomes of different elements.

using System.Text.Json;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>Interprets a history in JSON as one of sets.</summary>
internal sealed class JsonSets(JudgeLimits limits)
{
    private const int BytesPerOperation = 256;

    private readonly List<Operation<SetAction>> _operations = [];
    private long _testsLeft = Math.Min(limits.StepsMax, limits.MemoryBytesMax / BytesPerOperation);
    private bool _isComplete = true;

    public static IReadOnlyList<JsonFunction> Functions { get; } =
    [
        new("add", JsonShape.NotNull, Result: null),
        new("remove", JsonShape.NotNull, Result: null),
        new("contains", JsonShape.NotNull, JsonShape.Truth),
        new("read", Argument: null, JsonShape.List),
    ];

    public static JudgedHistory Judge(JsonHistory history, string title, JudgeLimits limits)
    {
        var sets = new JsonSets(limits);
        foreach (IGrouping<string?, Operation<JsonCall>> set in history.Operations.GroupBy(static one => one.Action.Key))
        {
            sets.AddSet(set.Key, [.. set]);
        }

        var judged = JudgedHistory.Of(new SetModel(), sets._operations, title, limits, history.Legend);
        return sets._isComplete || judged.Verdict.Verdict == Verdict.NotLinearizable ? judged
            : judged.With(judged.Verdict with { Verdict = Verdict.Unknown });
    }

    private void AddSet(string? key, Operation<JsonCall>[] operations)
    {
        var elements = new OrderedDictionary<string, Element>(StringComparer.Ordinal);
        var reads = new List<Read>();
        foreach (Operation<JsonCall> operation in operations)
        {
            JsonCall call = operation.Action;
            if (call.Function is "add" or "remove")
            {
                ElementOf(call.Argument.Text).IsRemoved |= call.Function == "remove";
                SetActionKind kind = call.Function == "add" ? SetActionKind.Add : SetActionKind.Remove;
                _operations.Add(operation.With(new SetAction(kind, key, call.Argument.Text, Count: null)));
            }
            else if (!operation.IsPending && call.Function == "contains")
            {
                int count = call.Result.Kind == JsonValueKind.True ? 1 : 0;
                _operations.Add(operation.With(new SetAction(SetActionKind.Contains, key, call.Argument.Text, count)));
            }
            else if (!operation.IsPending)
            {
                var read = new Read(operation, call.Result.Items.CountBy(static item => item.Text).ToDictionary());
                reads.Add(read);
                foreach (JsonDatum item in call.Result.Items)
                {
                    ElementOf(item.Text).NoteSeen(read, read.Counts[item.Text]);
                }
            }
        }

        foreach ((string text, Element element) in elements)
        {
            _operations.AddRange(DecisiveReads(text, element, reads).Select(
                read => read.Operation.With(new SetAction(SetActionKind.Read, key, text, read.Counts.GetValueOrDefault(text)))));
        }

        Element ElementOf(string text) => elements.TryGetValue(text, out Element? known) ? known : elements[text] = new Element();
    }

    private IEnumerable<Read> DecisiveReads(string text, Element element, List<Read> reads)
    {
        if (element.IsRemoved && (_testsLeft -= reads.Count) >= 0)
        {
            return reads;
        }

        // An element that is never removed appears once: after the last call of a read without it, and before the first answer with it.
        _isComplete &= !element.IsRemoved;
        Read?[] decisive = [element.FirstSeen, element.FirstRepeated, reads.FindLast(read => !read.Counts.ContainsKey(text))];
        return decisive.OfType<Read>().Distinct();
    }

    private sealed class Read(Operation<JsonCall> operation, Dictionary<string, int> counts)
    {
        public Operation<JsonCall> Operation => operation;

        public Dictionary<string, int> Counts => counts;
    }

    private sealed class Element
    {
        public bool IsRemoved { get; set; }

        public Read? FirstSeen { get; private set; }

        public Read? FirstRepeated { get; private set; }

        public void NoteSeen(Read read, int count)
        {
            FirstSeen = FirstSeen?.Operation.ReturnedAt < read.Operation.ReturnedAt ? FirstSeen : read;
            FirstRepeated ??= count > 1 ? read : null;
        }
    }
}
