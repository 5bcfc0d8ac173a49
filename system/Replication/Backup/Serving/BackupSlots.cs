namespace SimGraph.Replication.Backup.Serving;

/// <summary>Limits how many states are frozen for backups at a time. Thread-safe.</summary>
internal sealed class BackupSlots(int max)
{
    private readonly object _gate = new();
    private int _taken;

    public bool TryTake()
    {
        lock (_gate)
        {
            if (_taken == max)
            {
                return false;
            }

            _taken++;
            return true;
        }
    }

    public void Release()
    {
        lock (_gate)
        {
            _taken--;
        }
    }
}
