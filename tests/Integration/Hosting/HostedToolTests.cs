using System.Xml.Linq;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Shrinks, replays and soaks a system whose server saves a repeated order twice.</summary>
public sealed class HostedToolTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task A_failure_shrinks_in_warm_processes_to_a_case_that_a_test_can_replay()
    {
        HostedSystem system = HostedSystem.Load(WriteCompose(string.Empty));
        var lost = new HostedFault(MachineFaultKind.LoseInFlight, "db", TimeSpan.Zero) { Event = "answer" };
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout }) with
        {
            Faults = [lost, lost with { Skip = 1 }, .. Enumerable.Range(100, 27).Select(skip => lost with { Skip = skip })],
        };
        using var pool = new WarmPool(Assert.Fail);
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool };
        ShrinkReport report = new Shrinker(scenario, FailingCase.Of(1, plan), new() { Jobs = 1, Time = TimeSpan.MaxValue })
            .Run(Cancellation)!;
        var shrunk = HostedCase.Of(report.Smallest.Seed, (HostedPlan)report.Smallest.Plan);
        Assert.Equal([lost], shrunk.Faults);

        var world = new HostedWorld(system) { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout };
        HostedViolationException thrown =
            await Assert.ThrowsAsync<HostedViolationException>(() => world.ReplayAsync(shrunk, Cancellation));
        Assert.Equal("hosted.forbidden-output", thrown.Violation);
        await Assert.ThrowsAsync<ArgumentException>(
            () => world.ReplayAsync(shrunk with { Faults = [lost with { Machine = "dp" }] }, Cancellation));
    }

    [Fact, Nightly("commands")]
    public async Task A_session_reports_a_new_failure_with_its_service_and_writes_its_test()
    {
        WriteCompose("faults: [], script: [{ after: { request: 1, from: m, to: db }, fault: drop-answer }]");
        string output = await RunAsync(2, "soak", "--compose", ".", "--time", "1ms");
        Assert.Contains("New: hosted.forbidden-output (m) in host-compose", output, StringComparison.Ordinal);
        Assert.Contains("host --seed 1 --profile swarm compose.yaml", output, StringComparison.Ordinal);
        string file = Assert.Single(Directory.GetFiles(Path.Join(_tool.Folder, "artifacts"), "host-compose-hosted.forbidden-output-*.cs"));
        string test = await File.ReadAllTextAsync(file, Cancellation);
        Assert.Contains("HostedSystem.Load(", test, StringComparison.Ordinal);

        string recording = Path.ChangeExtension(file, RunArtifact.Extension);
        Assert.DoesNotContain("madeup", await File.ReadAllTextAsync(recording, Cancellation), StringComparison.Ordinal);
        Assert.Contains("madeup1", RecordedPlans.Complete(RunArtifact.Load(recording), _tool.Folder).Plan, StringComparison.Ordinal);
    }

    [Fact, Nightly("commands")]
    public async Task Another_program_or_variable_of_a_service_is_another_build_but_another_secret_is_not()
    {
        InstalledPrograms.RequireTracing();
        async Task<bool> BeginsAnewAsync(string variables, string program)
        {
            File.Copy(program, Path.Join(_tool.Folder, "app"), overwrite: true);
            string output = await RunAsync(0, "soak", "--machine", $"me={variables} ./app", "--time", "1ms");
            return output.Contains("seeds from 1:", StringComparison.Ordinal);
        }

        Assert.True(await BeginsAnewAsync("MODE=a API_KEY=madeup1", "/bin/true"));
        Assert.False(await BeginsAnewAsync("MODE=a API_KEY=madeup2", "/bin/true"));
        Assert.True(await BeginsAnewAsync("MODE=b API_KEY=madeup1", "/bin/true"));
        Assert.True(await BeginsAnewAsync("MODE=a API_KEY=madeup1", "/bin/echo"));
    }

    [Fact, Nightly("commands")]
    public async Task A_session_takes_the_machines_and_options_of_host()
    {
        InstalledPrograms.RequireTracing();
        string output = await RunAsync(2, "soak", "--machine", "me=API_KEY=madeup1 /bin/false", "--leaks", "--time", "1ms");
        Assert.Contains("New: hosted.exit-code (me, exit code 1) in host-me", output, StringComparison.Ordinal);
        Assert.Contains("--machine \"me='API_KEY=${API_KEY?}' /bin/false\" --leaks", output, StringComparison.Ordinal);
        string[] files = [.. Directory.GetFiles(Path.Join(_tool.Folder, "artifacts")), Path.Join(_tool.Folder, "soak.db")];
        Assert.DoesNotContain(files, static file => File.ReadAllText(file).Contains("madeup", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/bin/true", "", 0)]
    [InlineData("/bin/false", "", 2)]
    [InlineData("/bin/false", "simulation\thost\terror\tSafety hosted.exit-code (me, exit code 1)", 7)]
    public async Task Host_has_the_exit_codes_and_result_files_of_other_searches(string program, string accepted, int code)
    {
        InstalledPrograms.RequireTracing();
        await File.WriteAllTextAsync(Path.Join(_tool.Folder, "known"), $"# SimGraph baseline 1\n{accepted}", Cancellation);
        await RunAsync(
            code, "host", "--machine", $"me={program}", "--seeds", "1", "--shrink-time", "0", "--baseline", "known", "--junit", "junit");
        Assert.Equal(code != 0, XElement.Load(Path.Join(_tool.Folder, "junit")).Descendants("failure").Any());
    }

    private Task<string> RunAsync(int exitCode, params string[] words) => _tool.RunAsync(exitCode, [.. words, "--jobs", "1"]);

    private string WriteCompose(string settings)
    {
        string file = Path.Join(_tool.Folder, "compose.yaml");
        File.WriteAllText(file, $$"""
            services:
              db: { build: "{{BuiltPrograms.Hosted}}", command: [orders, /simgraph-orders], environment: [API_KEY=madeup1] }
              m: { build: "{{BuiltPrograms.Hosted}}", command: [order, db, "3"], depends_on: [db] }
            x-simgraph: { workload: m, forbidden-output: [saved as 4], {{settings}} }
            """);
        return file;
    }
}
