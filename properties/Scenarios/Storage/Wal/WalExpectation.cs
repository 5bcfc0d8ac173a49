using System.Collections.Immutable;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Storage.Wal;

/// <summary>The content that a log must hold, and the batches that it may also hold. Immutable.</summary>
/// <param name="Certain">The acknowledged content.</param>
/// <param name="Pending">
/// The unacknowledged batches appended after it, in order. Any prefix may be present, and its last batch may be partial.
/// </param>
/// <param name="Past">Earlier certain contents, newest last, for recognising damage that loses the tail.</param>
internal sealed record WalExpectation(WalModel Certain, ImmutableList<LogBatch> Pending, ImmutableList<WalModel> Past) : IPendingWrites
{
    public static WalExpectation Nothing { get; } = new(WalModel.Empty, [], [WalModel.Empty]);

    /// <summary>If only a full disk has ended the log, the cut that it had before. No tail may be cut then.</summary>
    public TailCut? CutBeforeFullDisk { get; init; }

    /// <summary>Whether the log has been idle for a while since its last acknowledgement.</summary>
    public bool HasRested { get; init; }

    public IEnumerable<string> Unacknowledged() =>
        Pending.Select(static batch => batch.Entries is [.., var last] ? $"a batch up to entry {last.Index}" : "a batch without entries");

    /// <summary>Records that the first pending batches were acknowledged.</summary>
    public WalExpectation Acknowledged(int count)
    {
        WalModel model = Certain;
        ImmutableList<WalModel> past = Past;
        for (int i = 0; i < count; i++)
        {
            past = past.AddRange(model.Steps(Pending[i]));
            model = model.After(Pending[i]);
        }

        return new WalExpectation(model, Pending.RemoveRange(0, count), past);
    }

    /// <summary>Returns the allowed content that matches a recovery's result.</summary>
    /// <exception cref="StorageViolationException">No allowed content matches.</exception>
    public WalModel Find(LogRecovery recovery)
    {
        if (CutBeforeFullDisk is { } before && (recovery.Cut.Term > before.Term || (recovery.Cut.NeedsNewTerm && !before.NeedsNewTerm)))
        {
            throw new StorageViolationException("wal.cut-without-tear", $"the disk was only full, but the log reports {recovery.Cut}");
        }

        WalModel found = WalModel.Of(recovery);
        if (found.Holds(Certain))
        {
            return Certain;
        }

        WalModel model = Certain;
        foreach (LogBatch batch in Pending)
        {
            foreach (WalModel step in model.Steps(batch))
            {
                if (found.Holds(step))
                {
                    return step;
                }
            }

            model = model.After(batch);
        }

        bool isOlder = Past.Exists(found.Holds);
        throw new StorageViolationException(
            isOlder ? "wal.acknowledged-lost" : "wal.impossible-content",
            $"the recovered log is {(isOlder ? "an older version than the acknowledged one" : "a version that was never written")} "
                + $"(entries as index/term:content x size)\nrecovered: {found.Describe()}\nacknowledged: {Certain.Describe()}"
                + (Pending.IsEmpty ? string.Empty : $"\nwith the {Pending.Count} unacknowledged batches: {model.Describe()}"));
    }
}
