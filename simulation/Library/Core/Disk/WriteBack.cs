// A write-back has no visible effect until a power loss or a failed flush. So it needs no timer, and is applied just before either.

namespace SimGraph.Simulation.Disk;

/// <summary>Makes unflushed changes durable after the default delays of Linux with ext4.</summary>
internal sealed class WriteBack
{
    // The journal commits every 5 s. Data expires after 30 s, is found within 5 s more, and then needs a commit for its length.
    private const long NamesTicks = 5 * TimeSpan.TicksPerSecond, DataTicks = 40 * TimeSpan.TicksPerSecond;

    private readonly List<(long DueTicks, DiskNode Node, long Mark)> _waiting = [];
    private long _nextTicks;

    /// <summary>Notes that a file, or the names of a folder, have just changed.</summary>
    /// <param name="changed">The file or folder.</param>
    /// <param name="image">Its disk.</param>
    /// <param name="nowTicks">The time.</param>
    /// <param name="ageTicks">How long ago the data of a file may have changed without notice.</param>
    internal void Note(DiskNode changed, DiskImage image, long nowTicks, long ageTicks)
    {
        // This only bounds the list.
        if (nowTicks >= _nextTicks)
        {
            CatchUp(nowTicks);
        }

        _waiting.Add(changed is DiskInode file ? (nowTicks - ageTicks + DataTicks, file, file.Mark)
            : (nowTicks + NamesTicks, changed, image.NamesMark));
    }

    internal void CatchUp(long nowTicks)
    {
        // A flush moves all later changes of its node. So the latest one comes first, and leaves nothing for the others.
        for (int index = _waiting.Count - 1; index >= 0; index--)
        {
            if (_waiting[index] is var (dueTicks, node, mark) && dueTicks <= nowTicks)
            {
                (node as DiskInode)?.Flush(mark);
                (node as DiskDirectory)?.Flush(mark);
            }
        }

        _waiting.RemoveAll(one => one.DueTicks <= nowTicks);
        _nextTicks = nowTicks + DataTicks;
    }
}
