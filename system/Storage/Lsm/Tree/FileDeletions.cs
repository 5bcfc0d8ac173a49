using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>Deletes files that nothing refers to, and remembers those whose deletion has failed. Thread-safe.</summary>
internal sealed class FileDeletions(TreeCore core)
{
    private readonly object _gate = new();
    private readonly List<string> _failed = [];

    public bool HasFailed
    {
        get
        {
            lock (_gate)
            {
                return _failed.Count > 0;
            }
        }
    }

    /// <summary>Deletes the file, or leaves it to <see cref="RetryAsync"/>.</summary>
    public async Task DeleteAsync(string path)
    {
        if (await TryDeleteAsync(path) is { } exception)
        {
            LsmEvents.LogDeleteFailed(core.Logger, exception, path);
            core.Changes.Raise();
        }
    }

    public async Task RetryAsync()
    {
        string[] paths;
        lock (_gate)
        {
            paths = [.. _failed];
            _failed.Clear();
        }

        foreach (string path in paths)
        {
            await TryDeleteAsync(path);
        }
    }

    private async Task<DiskException?> TryDeleteAsync(string path)
    {
        try
        {
            await core.Platform.Disk.DeleteAsync(path, Uninterrupted.Token);
            return null;
        }
        catch (DiskException exception)
        {
            core.Counters.AddFailure();
            lock (_gate)
            {
                _failed.Add(path);
            }

            return exception;
        }
    }
}
