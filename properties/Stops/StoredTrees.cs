using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Tests.Stops;

/// <summary>
/// Checks that every tree on the disk still opens after a stop. Cleaning up after a cancelled call must not delete a table that the
/// manifest names already.
/// </summary>
internal static class StoredTrees
{
    public static async Task RequireIntactAsync(StopLab lab, IPlatform platform)
    {
        await using var owner = new TaskScope(platform.Tasks, "audit");
        foreach (string manifest in lab.Machine.Disk.Files().Where(static path => Path.GetFileName(path) == TreeFiles.Manifest))
        {
            var options = new LsmOptions { Folder = DiskPath.DirectoryOf(manifest) };
            try
            {
                LsmTree tree = await LsmTree.OpenAsync(platform, owner, options, StopLab.Uncancelled);
                await tree.StopAsync();
            }
            catch (LsmCorruptException exception)
            {
                lab.Require(false, "stop.tree-damaged", $"the stop has left a damaged tree: {exception.Message}");
            }
        }
    }
}
