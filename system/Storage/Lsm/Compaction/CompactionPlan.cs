using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>The input tables and output level of one compaction.</summary>
/// <param name="Level">Level of the upper tables.</param>
/// <param name="OutputLevel">
/// Level of the lower tables and of the output: the next level, or the same one when cleaning the bottom level.
/// </param>
/// <param name="Upper">Tables of <see cref="Level"/>, in that level's order.</param>
/// <param name="Lower">All tables of <see cref="OutputLevel"/> that they overlap, in key order.</param>
/// <param name="MovesOnly">True if the upper tables can move down without being rewritten.</param>
internal sealed record CompactionPlan(int Level, int OutputLevel, LsmTable[] Upper, LsmTable[] Lower, bool MovesOnly)
{
    public long BytesIn
    {
        get
        {
            long bytes = 0;
            foreach (LsmTable table in Upper)
            {
                bytes += table.Summary.Length;
            }

            foreach (LsmTable table in Lower)
            {
                bytes += table.Summary.Length;
            }

            return bytes;
        }
    }

    /// <summary>True while the version still has every table of the plan.</summary>
    public bool IsOf(TreeVersion version) =>
        Array.TrueForAll(Upper, table => Array.IndexOf(version.Levels[Level], table) >= 0)
        && Array.TrueForAll(Lower, table => Array.IndexOf(version.Levels[OutputLevel], table) >= 0);

    /// <summary>Largest key of the upper tables.</summary>
    public ReadOnlyMemory<byte> LargestKey
    {
        get
        {
            ReadOnlyMemory<byte> largest = Upper[0].Summary.LargestKey;
            foreach (LsmTable table in Upper)
            {
                largest = table.Summary.LargestKey.Span.SequenceCompareTo(largest.Span) > 0 ? table.Summary.LargestKey : largest;
            }

            return largest;
        }
    }
}
