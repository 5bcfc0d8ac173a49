using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Uses the <see cref="OldFiles"/> that <c>host --machine</c> and <c>soak --compose</c> have written in another folder.</summary>
public sealed class OldHostedFilesTests : IDisposable
{
    private const string OfMachines = "host-swarm-1.simgraph";

    private readonly HostedTool _tool;

    public OldHostedFilesTests(PatchingFixture fixture)
    {
        _tool = new HostedTool(fixture);
        string services = BuiltPrograms.Of("tests/Programs/HostedServices", "SimGraph.HostedServices");
        Directory.CreateSymbolicLink(Path.Join(_tool.Folder, "programs"), Path.GetDirectoryName(services)!);
        OldFiles.Copy("compose.yaml", _tool.Folder);
    }

    public void Dispose() => _tool.Dispose();

    [Theory]
    [InlineData(OfMachines, ViolationClass.Safety, "the program of n2 ended with exit code 3")]
    [InlineData("host-compose-swarm-1.simgraph", ViolationClass.Unhandled, "on web, the handler of GET /format threw")]
    public async Task A_recording_repeats_its_failure(string name, ViolationClass kind, string statement) => Assert.Contains(
        statement, await _tool.RunAsync((int)kind, "repro", OldFiles.Copy(name, _tool.Folder)), StringComparison.Ordinal);

    [Fact]
    public async Task A_recording_keeps_its_faults_and_can_be_shrunk()
    {
        string original = OldFiles.Copy(OfMachines, _tool.Folder);

        await _tool.RunAsync(0, "shrink", original, "--jobs", "1", "--time", "1h");

        string shrunk = Assert.Single(Directory.GetFiles(Path.Join(_tool.Folder, "artifacts"), "*.simgraph"));
        Assert.Equal((9, 0), (FaultsIn(original), FaultsIn(shrunk)));

        static int FaultsIn(string path) => ((HostedPlan)PlanText.Read(RunArtifact.Load(path).Plan!, typeof(HostedPlan))).Faults.Count;
    }

    [Fact, Nightly("commands")]
    public async Task A_session_continues_a_soak_state_and_knows_its_failure()
    {
        OldFiles.Copy("soak.db", _tool.Folder);

        string output = await _tool.RunAsync((int)ViolationClass.Unhandled, "soak", "--compose", ".", "--time", "1ms", "--jobs", "1");

        Assert.Contains("0 new, 1 known, 2 not seen", output, StringComparison.Ordinal);
    }
}
