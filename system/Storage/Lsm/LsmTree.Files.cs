// Open files stay usable after they have been deleted or replaced. These methods look at the folder by name, as the next start would.

using SimGraph.Runtime.Disk;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm;

public sealed partial class LsmTree
{
    /// <summary>Returns the path of a deleted or replaced file, or null. A table that the tree is deleting can be returned once.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    internal async Task<string?> FindLostAsync(CancellationToken cancellationToken)
    {
        TreeVersion version = _core.State.Version;
        IReadOnlyList<string> names = await _core.Platform.Disk.ListAsync(_core.Options.Folder, cancellationToken);
        bool hasManifest = names.Contains(TreeFiles.Manifest) && await _manifest.IsInPlaceAsync(cancellationToken);
        return hasManifest ? FindMissingTable(version, names) : DiskPath.Join(_core.Options.Folder, TreeFiles.Manifest);
    }

    /// <summary>Flushes, and writes a new manifest. Returns false, and changes nothing, if the folder or a table is gone.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    /// <exception cref="LsmException">The tree has failed or is stopped.</exception>
    internal async Task<bool> TrySaveAsync(CancellationToken cancellationToken)
    {
        // The held version keeps its tables from being deleted by a compaction.
        TreeState state = _core.HoldState(out _);
        try
        {
            IReadOnlyList<string> names = await _core.Platform.Disk.ListAsync(_core.Options.Folder, cancellationToken);
            if (names.Count == 0 || FindMissingTable(state.Version, names) is not null)
            {
                return false;
            }
        }
        finally
        {
            _core.Release(state.Version);
        }

        await FlushAsync(cancellationToken);
        await _manifest.RenewAsync(cancellationToken);
        return true;
    }

    private string? FindMissingTable(TreeVersion version, IReadOnlyList<string> names) => version.Levels
        .SelectMany(static level => level).Select(static table => TreeFiles.TableOf(table.Number)).Except(names)
        .Select(name => DiskPath.Join(_core.Options.Folder, name)).FirstOrDefault();
}
