using System.Collections.Immutable;
using System.Globalization;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>The content that a key-value store must hold, and the writes that it may also hold. Immutable.</summary>
/// <param name="Certain">The content after all acknowledged writes, up to the first unacknowledged one.</param>
/// <param name="Pending">The later writes, in call order. The acknowledged ones must be present.</param>
/// <param name="Past">Earlier certain contents, newest last, for recognising damage that loses the tail.</param>
/// <param name="Next">Number of the next write.</param>
internal sealed record KeyValueExpectation(
    TreeContent Certain, ImmutableList<PendingBatch> Pending, ImmutableList<TreeContent> Past, ulong Next) : IPendingWrites
{
    public static KeyValueExpectation Nothing { get; } = new(TreeContent.Empty, [], [], 1);

    public IEnumerable<string> Unacknowledged() =>
        Pending.Where(static write => !write.IsAcknowledged).Select(static write => write.Describe());

    public KeyValueExpectation Begin(IReadOnlyList<BatchEntry> changes) =>
        this with { Pending = Pending.Add(new PendingBatch(Next, changes, false)), Next = Next + 1 };

    public KeyValueExpectation Acknowledge(ulong number)
    {
        int index = Pending.FindIndex(write => write.Number == number);
        return (this with { Pending = Pending.SetItem(index, Pending[index] with { IsAcknowledged = true }) }).Settled();
    }

    /// <summary>Records a refused write, which must never appear.</summary>
    public KeyValueExpectation Refuse(ulong number) =>
        (this with { Pending = Pending.RemoveAll(write => write.Number == number) }).Settled();

    /// <summary>Makes the content that a store was found to hold certain.</summary>
    public KeyValueExpectation Found(TreeContent content) => this with
    {
        Certain = content,
        Pending = [],
        Past = Past.Count > 200 ? [] : Past,
    };

    /// <summary>Returns the allowed content that matches the store's actual pairs.</summary>
    /// <exception cref="StorageViolationException">No allowed content matches.</exception>
    public TreeContent Find(IReadOnlyList<KeyValuePair<string, byte[]>> held)
    {
        foreach (TreeContent candidate in Candidates())
        {
            if (IsSame(candidate, held))
            {
                return candidate;
            }
        }

        bool isOlder = Past.Exists(past => IsSame(past, held));
        throw new StorageViolationException(
            isOlder ? "kv.acknowledged-lost" : "kv.impossible-content",
            string.Create(CultureInfo.InvariantCulture, $"the recovered store has {held.Count} keys, and matches neither its durable ")
                + string.Create(CultureInfo.InvariantCulture, $"content ({Certain.Pairs.Count} keys) nor an allowed result of the later ")
                + "writes: " + string.Join("; ", Pending.Select(static write =>
                    $"{{{string.Join(" ", write.Changes)}}} {(write.IsAcknowledged ? "acknowledged" : "not acknowledged")}")));
    }

    public static bool IsSame(TreeContent content, IReadOnlyList<KeyValuePair<string, byte[]>> held)
    {
        if (content.Pairs.Count != held.Count)
        {
            return false;
        }

        int index = 0;
        foreach (KeyValuePair<string, TreeValue> pair in content.Pairs)
        {
            if (pair.Key != held[index].Key || !pair.Value.IsSame(held[index].Value))
            {
                return false;
            }

            index++;
        }

        return true;
    }

    public static async Task<IReadOnlyList<KeyValuePair<string, byte[]>>> ReadAsync(LsmTree tree, CancellationToken stop)
    {
        var held = new List<KeyValuePair<string, byte[]>>();
        await using LsmCursor cursor = tree.OpenCursor(LsmRange.All, null);
        await cursor.MoveToFirstAsync(stop);
        while (cursor.IsValid)
        {
            held.Add(new KeyValuePair<string, byte[]>(TreeKeys.TextOf(cursor.Key.Span), cursor.Value.ToArray()));
            await TreeInspector.MoveAsync(cursor, backward: false, stop);
        }

        return held;
    }

    // Every prefix of the pending writes, optionally without one contiguous run: a group that found no room and whose callers have not been
    // notified yet.
    private IEnumerable<TreeContent> Candidates()
    {
        for (int hole = 0; hole <= Pending.Count; hole++)
        {
            for (int holeEnd = hole; holeEnd <= Pending.Count && (holeEnd > hole || hole == 0); holeEnd++)
            {
                for (int end = Pending.Count; end >= holeEnd; end--)
                {
                    if (!Pending.Exists(write => write.IsAcknowledged && IsLeftOut(Pending.IndexOf(write), hole, holeEnd, end)))
                    {
                        yield return After(hole, holeEnd, end);
                    }
                }
            }
        }
    }

    private static bool IsLeftOut(int index, int hole, int holeEnd, int end) => index >= end || (index >= hole && index < holeEnd);

    private TreeContent After(int hole, int holeEnd, int end)
    {
        TreeContent content = Certain;
        for (int i = 0; i < end; i++)
        {
            content = i >= hole && i < holeEnd ? content : content.After(Pending[i].Changes, Pending[i].Number);
        }

        return content;
    }

    private KeyValueExpectation Settled()
    {
        KeyValueExpectation settled = this;
        while (settled.Pending.Count > 0 && settled.Pending[0].IsAcknowledged)
        {
            settled = settled with
            {
                Past = settled.Past.Add(settled.Certain),
                Certain = settled.Certain.After(settled.Pending[0].Changes, settled.Pending[0].Number),
                Pending = settled.Pending.RemoveAt(0),
            };
        }

        return settled;
    }
}
