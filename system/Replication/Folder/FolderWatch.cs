using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Storage;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Replication.Folder;

/// <summary>
/// Ends a node whose log or manifest has been deleted or replaced. It would otherwise acknowledge writes that no later start can find.
/// </summary>
internal sealed class FolderWatch(IPlatform platform, ReplicaOptions options, MarkedFiles log, ReplicaInbox inbox)
{
    private readonly string _manifest = DiskPath.Join(options.State.Tree.Folder, TreeFiles.Manifest);
    private volatile string? _lost;

    /// <summary>Called by the event loop.</summary>
    public void ThrowIfLost()
    {
        if (_lost is { } path)
        {
            throw new DiskException(DiskError.NotFound, path, $"it was deleted or replaced while the node ran. {DamageAdvice.Text}");
        }
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (_lost is null && await platform.Clock.TryDelayAsync(options.FolderCheckInterval, cancellationToken))
        {
            // The node deletes and renames files too, so only one that is missing twice is lost.
            if (await FindLostAsync(cancellationToken) is { } path && await FindLostAsync(cancellationToken) == path)
            {
                _lost = path;
                inbox.Wake();
            }
        }
    }

    private async Task<string?> FindLostAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await log.FindLostAsync(cancellationToken)
                ?? (await platform.Disk.ExistsAsync(_manifest, cancellationToken) ? null : _manifest);
        }
        catch (DiskException)
        {
            // An error, such as a lack of file descriptors, proves no loss. The next check follows soon.
            return null;
        }
    }
}
