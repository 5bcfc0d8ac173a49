// A key space is the set of keys with the same first byte. New nodes and edges are appended to their key spaces, while counters and
// sessions change in key spaces on both sides. A table that holds all of these overlaps every other table, so each level would rewrite the
// appended data. In separate tables that data overlaps nothing, and moves down by a manifest edit alone.
//
// The price is that a flush writes up to nine tables. So level 0 is compacted in groups of overlapping tables, and its limits count
// flushes.

using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>Chooses the first bytes of keys, in ascending order, at which new tables begin.</summary>
internal static class KeySpaceBorders
{
    // Limits the number of separated key spaces, so that a flush writes few files.
    private const int SpacesMax = 4;

    /// <summary>
    /// Returns a border before and after each key space whose own tables would fill level 1 and make up at least a quarter of the tree.
    /// </summary>
    public static List<int> Of(TreeVersion version, LsmOptions options)
    {
        Span<long> own = stackalloc long[byte.MaxValue + 1];
        long all = 0;
        foreach (LsmTable table in version.Levels.SelectMany(static level => level))
        {
            int space = SpaceOf(table.Summary.SmallestKey);
            own[space] += space == SpaceOf(table.Summary.LargestKey) ? table.Summary.Length : 0;
            all += table.Summary.Length;
        }

        var borders = new List<int>();
        for (int space = 0; space < own.Length; space++)
        {
            if (own[space] >= Math.Max(options.LevelOneBytes, all / SpacesMax))
            {
                borders.AddRange(space, space + 1);
            }
        }

        return borders;
    }

    public static int SpaceOf(ReadOnlyMemory<byte> key) => key.IsEmpty ? 0 : key.Span[0];
}
