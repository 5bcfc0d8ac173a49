using SimGraph.Simulation.Disk;
using static System.FormattableString;

namespace SimGraph.Properties.Storage;

/// <summary>Where the disk of a world comes from: a moment of an earlier world, and what survived the crash there.</summary>
internal sealed record DiskOrigin(CrashPoint Point, Survivor Survivor)
{
    /// <summary>This origin, and those of the earlier worlds.</summary>
    public IEnumerable<DiskOrigin> Chain() => [this, .. Point.Origin?.Chain() ?? []];

    /// <summary>Describes each file that the power loss has removed, restored or damaged.</summary>
    public IEnumerable<string> Losses()
    {
        foreach ((string path, DiskInode before) in Point.Disk.Image.Files())
        {
            if (Survivor.Disk.Image.Find(path) is not { } after)
            {
                yield return $"loses the file {path}, because its folder was not flushed after the file got this name";
            }
            else if (after.Visible.Length < before.Visible.Length)
            {
                yield return Invariant(
                    $"keeps only {after.Visible.Length} of the {before.Visible.Length} bytes of {path}, because the rest was not flushed");
            }
            else if (before.Unflushed.Count > 0)
            {
                yield return $"may lose or tear the latest changes of {path}, because they were not flushed";
            }
        }

        foreach (string path in Survivor.Disk.Files.Except(Point.Disk.Files, StringComparer.Ordinal))
        {
            yield return $"has the file {path} again, because its folder was not flushed after the name was removed";
        }
    }
}
