using SimGraph.Simulation.Disk;
using static System.FormattableString;

namespace SimGraph.Properties.Storage;

/// <summary>Where the disk of a world comes from: a moment of an earlier world, and what survived the crash there.</summary>
internal sealed record DiskOrigin(CrashPoint Point, Survivor Survivor)
{
    /// <summary>This origin, and those of the earlier worlds.</summary>
    public IEnumerable<DiskOrigin> Chain() => [this, .. Point.Origin?.Chain() ?? []];

    /// <summary>Describes each file that the power loss has removed, restored or shortened.</summary>
    public IEnumerable<string> Losses()
    {
        foreach ((string path, DiskInode before) in Point.Disk.Image.Files())
        {
            if (Survivor.Disk.Image.Find(path) is not { } after)
            {
                yield return $"disk.lost-names {path} is gone: its folder was not flushed after the file got this name";
            }
            else if (after.Visible.Length < before.Visible.Length)
            {
                yield return Invariant(
                    $"disk.lost-writes {path} keeps {after.Visible.Length} of {before.Visible.Length} bytes: the rest was not flushed");
            }
        }

        foreach (string path in Survivor.Disk.Files.Except(Point.Disk.Files, StringComparer.Ordinal))
        {
            yield return $"disk.lost-names {path} exists again: its folder was not flushed after the name was removed";
        }
    }
}
