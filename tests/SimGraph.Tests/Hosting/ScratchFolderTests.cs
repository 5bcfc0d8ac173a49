using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class ScratchFolderTests
{
    [Fact]
    public void A_new_folder_removes_only_those_without_an_owner()
    {
        using var cache = new TemporaryFolder();
        string entry = Path.Join(cache.Path, "entry"), abandoned = CacheFiles.Temporary(entry);
        using var used = ScratchFolder.Beside(entry);

        // A copy has no lock, like the folder of a killed process.
        string[] copy = ["-r", Path.GetDirectoryName(used.FullName)!, abandoned];
        Assert.Equal(0, ToolProcess.Run("cp", copy, "/", TestContext.Current.CancellationToken).ExitCode);
        ScratchFolder.Beside(entry).Dispose();

        Assert.Equal(Path.GetDirectoryName(used.FullName), Assert.Single(Directory.GetDirectories(cache.Path)));
    }
}
