// A real database file of up to 256 MiB is copied to the machine's disk when SQLite first opens it, with its -wal or -journal file.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>Gives each machine its own copy of the real databases that it opens.</summary>
internal static class DatabaseCopies
{
    private const string Index = "-shm";

    private static readonly string[] Suffixes = ["-wal", "-journal", Index];

    /// <summary>A database next to the program also appears in the working folder. Both paths must lead to the same log.</summary>
    public static string Map(HostedProcess process, string path)
    {
        string suffix = Array.Find(Suffixes, one => path.EndsWith(one, StringComparison.Ordinal)) ?? string.Empty;
        return process.Statics.Content?.Map(path[..^suffix.Length]) is { } database ? database + suffix : path;
    }

    /// <summary>
    /// Copies a real database with its log or journal, unless the machine has its own. That takes no time and suffers no faults, as if the
    /// files had always been on its disk. Returns false if a file is too large.
    /// </summary>
    public static bool TryCopy(HostedProcess process, string path)
    {
        Machine machine = process.Machine;
        if (MachineFiles.Resolve(machine, process.Files.Lower, Map(process, path), followsLast: true, out string database) != 0)
        {
            return true;
        }

        bool isNew = !MachineFiles.Exists(machine, database);
        foreach (string suffix in Suffixes.Prepend(string.Empty))
        {
            string place = database + suffix;
            if (process.Files.Lower.RealPathOf(place) is not { } real
                || RealFiles.StatusOf(real, followsLink: true) is not { Type: NodeStatus.Regular } status)
            {
                continue;
            }

            // SQLite rebuilds the index of a log.
            if (LowerFiles.ReplacedOn(machine.Disk.Image).Add(place) && isNew && suffix != Index && !MachineFiles.Exists(machine, place))
            {
                if (status.Length > VolumeContent.BytesMax)
                {
                    return false;
                }

                machine.Disk.Image.Preload(place, Caller.Unsimulated(() => VolumeContent.Read(real, status)));
            }
        }

        return true;
    }
}
