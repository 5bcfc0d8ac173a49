namespace SimGraph.Hosting.Linux.Files;

/// <summary>Advisory locks with <c>flock</c> semantics: one exclusive owner, or any number of shared owners.</summary>
internal sealed class FileLocks
{
    private const int Exclusive = 2;
    private const int Unlock = 8;
    private readonly List<Held> _held = [];

    /// <summary>Takes or releases a lock. Returns false if another owner holds a conflicting lock.</summary>
    public bool TryChange(MachineProgram process, HostedFile file, int operation)
    {
        Release(file);
        if ((operation & Unlock) != 0)
        {
            return true;
        }

        bool isExclusive = (operation & Exclusive) != 0;
        if (_held.Exists(other => other.File.Inode == file.Inode && (isExclusive || other.IsExclusive)))
        {
            return false;
        }

        _held.Add(new Held(process, file, isExclusive));
        return true;
    }

    /// <summary>Also drops the locks of processes that have ended.</summary>
    public void Release(HostedFile file) => _held.RemoveAll(held => held.File == file || !held.Process.IsAlive);

    private sealed record Held(MachineProgram Process, HostedFile File, bool IsExclusive);
}
