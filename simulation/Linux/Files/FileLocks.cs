namespace SimGraph.Hosting.Linux.Files;

/// <summary>Advisory locks with <c>flock</c> semantics: one exclusive owner, or any number of shared owners.</summary>
internal sealed class FileLocks
{
    private const int Exclusive = 2;
    private const int Unlock = 8;
    private readonly List<Held> _held = [];

    /// <summary>Takes or releases a lock. Returns false if another owner holds a conflicting lock.</summary>
    public bool TryChange(MachineProgram process, SeekableFile file, int operation)
    {
        Release(file);
        if ((operation & Unlock) != 0)
        {
            return true;
        }

        if (!IsFree(process, file, operation))
        {
            return false;
        }

        _held.Add(new Held(process, file, (operation & Exclusive) != 0));
        return true;
    }

    public bool IsFree(MachineProgram process, SeekableFile file, int operation) => !_held.Exists(other =>
        other.IsValid && other.Process.Machine.Disk == process.Machine.Disk && other.File.Identity.Equals(file.Identity)
        && ((operation & Exclusive) != 0 || other.IsExclusive));

    /// <summary>Also drops the locks of closed files and of processes that have ended.</summary>
    public void Release(SeekableFile file) => _held.RemoveAll(held => held.File == file || !held.IsValid);

    private sealed record Held(MachineProgram Process, SeekableFile File, bool IsExclusive)
    {
        public bool IsValid => Process.IsAlive && File.References > 0;
    }
}
