using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs tests/Programs/ContainerTests, which use the simulated container engine through Testcontainers.</summary>
public sealed class ContainerEngineTests(PatchingFixture fixture) : IDisposable
{
    private static readonly string Tests = BuiltPrograms.Of("tests/Programs/ContainerTests", "SimGraph.ContainerTests");

    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task A_test_starts_uses_and_stops_a_container_of_an_archive()
    {
        string archives = Directory.CreateDirectory(Path.Join(_tool.Folder, "archives")).FullName;
        TinyImage image = await TinyImage.OfAsync(Path.Join(_tool.Folder, "files"), "sh cat sleep");
        image.Save(Path.Join(archives, "tiny.tar"), "{}");
        _tool.Variables["SIMGRAPH_IMAGES"] = archives;

        string report = await _tool.RunAsync(0, "test", Tests, "--filter", "OwnImageTests", "--seeds", "1", "--jobs", "1");

        Assert.Matches(@"(?m)^2 tests, .*: 0 errors, 0 warnings\.$", report);
    }

    [Fact, Nightly("hosting")]
    public async Task Installed_servers_stand_in_for_images_and_a_finding_repeats_without_cached_data()
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        _tool.Variables["SIMGRAPH_IMAGES"] = null;

        // Without --faults, the first runs are not limited by --cpu-time.
        string report = await _tool.RunAsync(
            2, "test", Tests, "--filter", "ClassName!~OwnImageTests", "--cpu-time", "1s", "--jobs", "1");
        Assert.Matches(@"(?m)^13 tests, .*: 1 error, 0 warnings, 1 not simulated\.$", report);
        Assert.Matches(@"(?m)^error: .*\.UsesAMissingTableInTheBackground ", report);
        Assert.Contains("mongo:7 cannot start: the image is in no folder", report, StringComparison.Ordinal);

        HideCachedData();
        string recording = Assert.Single(Directory.GetFiles(Path.Join(_tool.Folder, "artifacts"), "*.simgraph"));
        string replay = await _tool.RunAsync(6, "repro", recording, "--no-events");
        Assert.Contains("Running initdb", replay, StringComparison.Ordinal);
        Assert.Contains("every step is as recorded", replay, StringComparison.Ordinal);
    }

    // Other tests use the shared cache, so the link to it is replaced by links to its other folders.
    private void HideCachedData()
    {
        string cache = Path.Join(_tool.Folder, "simgraph");
        File.Delete(cache);
        Directory.CreateDirectory(cache);
        foreach (DirectoryInfo folder in new DirectoryInfo(PatchingFixture.Cache).GetDirectories().Where(static one => one.Name != "data"))
        {
            Directory.CreateSymbolicLink(Path.Join(cache, folder.Name), folder.FullName);
        }
    }
}
