// A search would try both orders of every two overlapping enqueues for as long as they stay in the queue. With distinct values none is
// needed: the history is linearizable unless a value comes from nowhere, is dequeued twice, overtakes an earlier one, or a dequeue finds
// the queue empty while it never was (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", 2013).
//
// An enqueue with an unknown outcome matters only if its value is dequeued. Each dequeue with an unknown outcome may have taken one value
// that no other dequeue returned. Giving the earliest such dequeue to the earliest such value, and so on, is at least as good as any other
// assignment, because a value that entered earlier must also leave earlier.

using SimGraph.Simulation.Linearizability.Formats;

namespace SimGraph.Simulation.Linearizability.Queues;

/// <summary>Decides whether the history of one FIFO queue is linearizable. No two events may have the same time.</summary>
internal sealed class QueueCheck
{
    private readonly IReadOnlyList<Operation<QueueAction>> _dequeues;
    private readonly Dictionary<string, Item> _byValue = new(StringComparer.Ordinal);

    // In the order in which their enqueues were answered.
    private readonly Item[] _items;
    private readonly long[] _enteredAt;

    // For each prefix of the items, the one that is certain to stay longest.
    private readonly Item[] _longest;

    /// <param name="operations">The operations, in call order.</param>
    /// <exception cref="HistoryFormatException">A value is enqueued twice.</exception>
    public QueueCheck(IReadOnlyList<Operation<QueueAction>> operations)
    {
        _dequeues = [.. operations.Where(static one => !one.Action.IsEnqueue)];
        _items = [.. operations.Where(static one => one.Action.IsEnqueue).Select(Add).OrderBy(static item => item.Enqueue.ReturnedAt)];
        _enteredAt = [.. _items.Select(static item => item.Enqueue.ReturnedAt)];
        _longest = new Item[_items.Length];
    }

    /// <summary>Returns null if the history is linearizable. Call it once.</summary>
    public QueueConflict? FindConflict()
    {
        Operation<QueueAction>[] answered = [.. _dequeues.Where(static one => !one.IsPending).OrderBy(static one => one.ReturnedAt)];
        if (answered.Where(static one => one.Action.Value is not null).Select(Match).OfType<QueueConflict>().FirstOrDefault() is { } first)
        {
            return first;
        }

        var unknown = new Queue<Operation<QueueAction>>(_dequeues.Where(static one => one.IsPending));
        for (int i = 0; i < _items.Length; i++)
        {
            Item item = _items[i];
            item.Dequeue ??= unknown.Count > 0 ? unknown.Dequeue() : null;
            _longest[i] = i > 0 && _longest[i - 1].StaysUntil >= item.StaysUntil ? _longest[i - 1] : item;
        }

        return answered.Select(one => one.Action.Value is null ? CheckEmpty(one) : CheckOrder(one))
            .FirstOrDefault(static conflict => conflict is not null);
    }

    private Item Add(Operation<QueueAction> enqueue)
    {
        var item = new Item(enqueue);
        return _byValue.TryAdd(item.Value, item) ? item : throw new HistoryFormatException(
            (int)enqueue.CalledAt,
            $"line {_byValue[item.Value].Enqueue.CalledAt} also enqueues {item.Value}; the values of a queue must be distinct, "
                + "and the retries of an enqueue are one operation");
    }

    private QueueConflict? Match(Operation<QueueAction> dequeue)
    {
        string value = dequeue.Action.Value!;
        if (!_byValue.TryGetValue(value, out Item? item))
        {
            return new QueueConflict($"{value} was dequeued, but it was never enqueued, or its enqueue failed", [dequeue]);
        }

        Operation<QueueAction>? earlier = item.Dequeue;
        item.Dequeue = dequeue;
        return earlier is not null ? new QueueConflict($"{value} was dequeued twice", [item.Enqueue, earlier, dequeue])
            : dequeue.ReturnedAt < item.Enqueue.CalledAt ? new QueueConflict($"{value} was dequeued before its enqueue", item.Operations)
            : null;
    }

    private QueueConflict? CheckOrder(Operation<QueueAction> dequeue)
    {
        Item item = _byValue[dequeue.Action.Value!];
        if (LongestOfThoseBefore(item.Enqueue.CalledAt) is not { } earlier || earlier.StaysUntil < dequeue.ReturnedAt)
        {
            return null;
        }

        return earlier.IsDelivered
            ? new QueueConflict($"{item.Value} overtook {earlier.Value}", [.. earlier.Operations, .. item.Operations])
            : Lost(earlier, $"the later {item.Value} was", item.Operations);
    }

    // Follows values that cover the duration of the dequeue without a gap.
    private QueueConflict? CheckEmpty(Operation<QueueAction> dequeue)
    {
        var present = new List<Item>();
        for (long time = dequeue.CalledAt; time < dequeue.ReturnedAt; time = present[^1].StaysUntil)
        {
            if (LongestOfThoseBefore(time) is not { } item || item.StaysUntil <= time)
            {
                return null;
            }

            present.Add(item);
        }

        Operation<QueueAction>[] others = [dequeue, .. present.SelectMany(static item => item.Operations)];
        return present[^1].IsDelivered
            ? new QueueConflict("a dequeue found the queue empty, although it never was during that call", others)
            : Lost(present[^1], "a later dequeue found the queue empty", others);
    }

    private QueueConflict Lost(Item item, string evidence, IEnumerable<Operation<QueueAction>> others)
    {
        string unknown = _dequeues.Any(static one => one.IsPending)
            ? "; the dequeues with unknown outcomes until then are too few to have taken all missing values" : string.Empty;
        return new QueueConflict($"{item.Value} was lost: it was never dequeued, but {evidence}{unknown}", [item.Enqueue, .. others]);
    }

    private Item? LongestOfThoseBefore(long time)
    {
        int count = ~Array.BinarySearch(_enteredAt, time);
        return count > 0 ? _longest[count - 1] : null;
    }

    private sealed class Item(Operation<QueueAction> enqueue)
    {
        public Operation<QueueAction> Enqueue => enqueue;

        public Operation<QueueAction>? Dequeue { get; set; }

        public string Value => enqueue.Action.Value!;

        public bool IsDelivered => Dequeue is { IsPending: false };

        public long StaysUntil => Dequeue?.CalledAt ?? long.MaxValue;

        public Operation<QueueAction>[] Operations => Dequeue is null ? [enqueue] : [enqueue, Dequeue];
    }
}
