// The folder in which a node keeps its data. It has one owner at a time, by a lock that the operating system releases when the process
// ends, and it belongs to one node of one cluster. Both are checked before anything else in it is read or changed.

using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Storage;

namespace SimGraph.Replication.Folder;

/// <summary>An opened data folder. Disposal releases the lock. Used by one caller at a time.</summary>
internal sealed class DataFolder : IAsyncDisposable
{
    private const string IdentityName = "identity";
    private const string DivergedName = "diverged";

    private readonly IDisk _disk;
    private readonly string _identityPath;
    private readonly IAsyncDisposable _lock;
    private volatile FolderIdentity _identity;

    private DataFolder(IDisk disk, string identityPath, IAsyncDisposable held, FolderIdentity identity)
    {
        _disk = disk;
        _identityPath = identityPath;
        _lock = held;
        _identity = identity;
    }

    /// <summary>Identifies this folder; never 0.</summary>
    public ulong Incarnation => _identity.Incarnation;

    /// <summary>The cluster that the folder belongs to; the default value until it is known. Readable from any thread.</summary>
    public ClusterUid Cluster => _identity.Cluster;

    /// <summary>Locks a folder, and checks that it belongs to the node. A folder without an identity gets one.</summary>
    /// <param name="platform">Disk and randomness.</param>
    /// <param name="folder">Path on the disk; created if it does not exist.</param>
    /// <param name="clusterId">Name of the cluster.</param>
    /// <param name="node">Number of the node; 0 for a read replica.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="DataFolderException">The folder is in use, damaged, or belongs to another node or cluster.</exception>
    /// <exception cref="RecoveryException">The folder was restored for another cluster, or its restore did not complete.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<DataFolder> OpenAsync(
        IPlatform platform, string folder, string clusterId, int node, CancellationToken cancellationToken)
    {
        IDisk disk = platform.Disk;
        IAsyncDisposable held = await FolderLock.TakeAsync(disk, folder, cancellationToken);
        try
        {
            RestoreMark? restored = await RestoreMark.CheckAsync(disk, folder, clusterId, cancellationToken);
            string path = DiskPath.Join(folder, IdentityName);
            FolderIdentity? stored = await ReadAsync(disk, path, cancellationToken);
            FolderIdentity identity = stored ?? NewIdentity(platform, clusterId, node);
            Check(identity, clusterId, node);
            if (node != 0 && await disk.ExistsAsync(DiskPath.Join(folder, DivergedName), cancellationToken))
            {
                throw new DataFolderException(
                    "this node and another member have different histories, so it must not rejoin (to take a --stale backup, delete its "
                        + $"file '{DivergedName}', and start it where no member reaches it). {DamageAdvice.Text}");
            }

            // After a failed flush of the folder, a file can be read although a power loss would undo it, and no later flush helps. So a
            // member writes both files again, until it has got far enough to join its cluster. A read replica has no vote to lose.
            bool isNewMember = node != 0 && !identity.Cluster.IsKnown;
            if (stored is null || isNewMember)
            {
                await (restored?.WriteAsync(disk, folder, cancellationToken) ?? Task.CompletedTask);
                await SmallFile.ReplaceAsync(disk, path, identity.Encode(), cancellationToken);
            }

            return new DataFolder(disk, path, held, identity);
        }
        catch
        {
            await held.DisposeAsync();
            throw;
        }
    }

    /// <summary>Persists the UID of the folder's cluster, once a committed entry has established it.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task JoinAsync(ClusterUid cluster, CancellationToken cancellationToken)
    {
        FolderIdentity joined = _identity with { Cluster = cluster };
        await SmallFile.ReplaceAsync(_disk, _identityPath, joined.Encode(), cancellationToken);
        _identity = joined;
    }

    /// <summary>Keeps the folder from being opened again. Two histories can agree in the positions that a leader compares.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public Task RecordDivergenceAsync(string reason, CancellationToken cancellationToken) => SmallFile.ReplaceAsync(
        _disk, DiskPath.Join(DiskPath.DirectoryOf(_identityPath), DivergedName), Encoding.UTF8.GetBytes(reason), cancellationToken);

    public async ValueTask DisposeAsync() => await _lock.DisposeAsync();

    private static async Task<FolderIdentity?> ReadAsync(IDisk disk, string path, CancellationToken cancellationToken)
    {
        if (await SmallFile.ReadAsync(disk, path, FolderIdentity.BytesMax, cancellationToken) is not { } bytes)
        {
            return null;
        }

        try
        {
            return FolderIdentity.Decode(bytes.Span);
        }
        catch (FormatException exception)
        {
            throw new DataFolderException($"the file '{path}' is damaged ({exception.Message}). {DamageAdvice.Text}", exception);
        }
    }

    private static FolderIdentity NewIdentity(IPlatform platform, string clusterId, int node)
    {
        // Never 0, which stands for "not known".
        ulong incarnation = 1 + (ulong)platform.Random.Get("folder.incarnation").NextInt64(long.MaxValue);
        return new FolderIdentity(clusterId, node, incarnation, default);
    }

    private static void Check(FolderIdentity identity, string clusterId, int node)
    {
        if (identity.ClusterId != clusterId)
        {
            string remedy = identity.Node == 0 ? "; or delete the folder, and the read replica copies the state again" : string.Empty;
            throw new DataFolderException(
                $"the data folder belongs to {Name(identity.Node)} of cluster '{identity.ClusterId}', not of '{clusterId}': check "
                    + $"--cluster and --data{remedy}");
        }

        if (identity.Node != node)
        {
            throw new DataFolderException($"the data folder belongs to {Name(identity.Node)}, not to {Name(node)}: check --id and --data");
        }
    }

    private static string Name(int node) => node == 0 ? "a read replica" : $"node {node}";
}
