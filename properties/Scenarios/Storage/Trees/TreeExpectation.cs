using System.Collections.Immutable;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>
/// The expected content of a tree without a log: everything up to the sequence that it reports, which must be at least the certain one.
/// Immutable.
/// </summary>
/// <param name="Certain">The sequence that the tree reported as durable.</param>
/// <param name="History">The batches applied, oldest first; the first one is at or before <paramref name="Certain"/>.</param>
internal sealed record TreeExpectation(ulong Certain, ImmutableList<TreeMoment> History)
{
    public static TreeExpectation Nothing { get; } = new(0, [new TreeMoment(0, [], TreeContent.Empty)]);

    public TreeMoment Last => History[^1];

    /// <summary>Returns the content that the tree must hold if it opens with this sequence.</summary>
    /// <exception cref="StorageViolationException">The sequence is not possible.</exception>
    public TreeMoment Find(ulong sequence)
    {
        if (sequence < Certain)
        {
            throw new StorageViolationException(
                "lsm.durable-lost", $"the tree holds everything up to sequence {sequence}, but {Certain} was durable");
        }

        int index = IndexOf(sequence);
        return index >= 0
            ? History[index]
            : throw new StorageViolationException(
                "lsm.impossible-sequence",
                $"the tree holds everything up to sequence {sequence}, which no batch had; the last was {Last.Sequence}");
    }

    /// <summary>The index of a sequence in the history, or -1.</summary>
    public int IndexOf(ulong sequence) => History.FindLastIndex(moment => moment.Sequence == sequence);

    /// <summary>Records that a tree opened at this moment, and drops the earlier history.</summary>
    public TreeExpectation Found(TreeMoment moment) => new(moment.Sequence, History.RemoveRange(0, IndexOf(moment.Sequence)));
}
