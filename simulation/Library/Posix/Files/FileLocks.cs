using SimGraph.Simulation.Trace;
using static System.FormattableString;

namespace SimGraph.Posix.Files;

/// <summary>Advisory locks with <c>flock</c> semantics: one exclusive owner, or any number of shared owners.</summary>
internal sealed class FileLocks
{
    private const int Exclusive = 2;
    private const int Unlock = 8;
    private readonly List<Held> _held = [];

    /// <summary>Takes or releases a lock. Returns false if another owner holds a conflicting lock.</summary>
    /// <param name="process">The owner.</param>
    /// <param name="file">Its open file.</param>
    /// <param name="operation">That of <c>flock</c>.</param>
    /// <param name="namesCaller">Whether a report may name the line of this call. To find that, .NET opens the files of symbols.</param>
    public bool TryChange(MachineProgram process, SeekableFile file, int operation, bool namesCaller = true)
    {
        Release(file);
        if ((operation & Unlock) != 0)
        {
            return true;
        }

        if (FindConflict(process, file, operation) is { } holder)
        {
            NoteRefusal(process, holder);
            return false;
        }

        _held.Add(new Held(process, file, (operation & Exclusive) != 0, process.Machine.World.Now, namesCaller ? CallerOf(process) : null));
        return true;
    }

    public bool IsFree(MachineProgram process, SeekableFile file, int operation) => FindConflict(process, file, operation) is null;

    /// <summary>Also drops the locks of closed files and of processes that have ended.</summary>
    public void Release(SeekableFile file) => _held.RemoveAll(held => held.File == file || !held.IsValid);

    private static string? CallerOf(MachineProgram process) => process.Machine.World.Trace.StackOfCaller()?.Split('\n')[0];

    private static void NoteRefusal(MachineProgram process, Held holder)
    {
        TraceRecorder trace = process.Machine.World.Trace;
        if (!trace.IsRecording || holder.Refused == process)
        {
            return;
        }

        holder.Refused = process;
        string file = holder.File is HostedFile hosted ? $"/{hosted.Path}" : "a file";
        string owner = holder.Process == process ? "another of its own handles" : holder.Process.Machine.Name;
        string place = holder.Caller is null ? string.Empty : $", from {holder.Caller}";
        trace.Note(
            process.Machine, "file lock",
            Invariant($"cannot lock {file}: {owner} has held the lock since {holder.Since.TotalSeconds:0.000} s{place}"));
    }

    private Held? FindConflict(MachineProgram process, SeekableFile file, int operation) => _held.Find(other =>
        other.IsValid && other.Process.Machine.Disk == process.Machine.Disk && other.File.Identity.Equals(file.Identity)
        && ((operation & Exclusive) != 0 || other.IsExclusive));

    private sealed record Held(MachineProgram Process, SeekableFile File, bool IsExclusive, TimeSpan Since, string? Caller)
    {
        /// <summary>The last process that was refused. One that waits for the lock tries many times, but needs only one note.</summary>
        public MachineProgram? Refused { get; set; }

        public bool IsValid => Process.IsAlive && File.References > 0;
    }
}
