using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The first boot, the volumes and the health of a server in an image.</summary>
public sealed class ImageBootTests(PatchingFixture fixture) : IDisposable
{
    // Like the official scripts, it passes its health check before it has finished, and flushes nothing.
    private const string Entry = """
        #!/bin/sh -e
        [ -z "$ONCE" ] || mkdir /started || exit 0
        if [ -e /data/template ]; then
            echo initializing; sleep 10; mv /data/template /data/ready; echo written >> /data/ready
        fi
        echo $(stat -c '%n %u %s' /data/* /run/settings)
        exec perl -e 'gethostbyname $ENV{NAME} if $ENV{NAME}; $SIG{TERM} = sub { sleep 40; exit } if $ENV{SLOW};
            socket S, 2, 1, 0; bind S, pack("Snx12", 2, 7000); listen S, 1; sleep'
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Runs_start_from_the_flushed_disk_of_the_first_boot()
    {
        HostedPlan plan = await LoadAsync(
            "healthcheck: { test: exit 0 }, hostname: own, stop_grace_period: 1m, environment: [NAME=own, SLOW=1]");
        List<string> printed = [];
        RunResult cold = Run(plan, printed);

        Assert.Null(cold.Violation);
        Assert.Equal(Enumerable.Repeat("/data/ready 70 8 /run/settings 70 36", 2), printed.Select(static line => line.Split(" | ")[^1]));
        Assert.Equal(cold.Hash, Run(plan, []).Hash);
    }

    [Fact]
    public async Task A_server_that_looks_up_a_name_shared_with_a_peer_initializes_in_the_run()
    {
        List<string> printed = [];

        Assert.Null(Run(await LoadAsync("hostname: job, environment: [NAME=job]"), printed).Violation);
        Assert.EndsWith("initializing", printed[0], StringComparison.Ordinal);
    }

    // The dependency saves the time of a first boot.
    [Theory]
    [InlineData("entrypoint: [sleep, '1'], healthcheck: { test: exit 1 }", "has ended with exit code 0 before its health check")]
    [InlineData("healthcheck: { test: echo not yet; exit 3 }", "ends with exit code 3 (not yet)")]
    [InlineData("environment: [ONCE=1]", "exit code 0")]
    public async Task A_server_that_exits_or_never_becomes_healthy_fails_the_run(string keys, string message) =>
        Assert.Contains(message, Run(await LoadAsync($"depends_on: [job], {keys}"), []).Violation?.Message, StringComparison.Ordinal);

    private RunResult Run(HostedPlan plan, List<string> printed) =>
        new HostedScenario(plan) { Runtime = fixture.Runtime, Print = printed.Add }.Run(new ScenarioRequest { Seed = 1 }, plan).Result;

    private async Task<HostedPlan> LoadAsync(string keys)
    {
        TinyImage image = await TinyImage.OfAsync(Path.Join(_folder.Path, "files"), "sh sleep mkdir mv stat perl");
        image.AddText("tools/entry", Entry, "755");
        image.AddText("data/template", string.Empty, owner: 70);
        image.AddLink("var/run", "/run");
        image.Save(Path.Join(_folder.Path, "tiny.tar"), """{"Entrypoint":["entry"],"User":"app","ExposedPorts":{"7000/tcp":{}}}""");

        // A new content makes the cache cold.
        File.WriteAllText(Path.Join(_folder.Path, "settings"), $"{Guid.NewGuid()}");
        File.WriteAllText(Path.Join(_folder.Path, "compose.yaml"), $$"""
            x-image: &tiny { image: "tiny:1", x-simgraph: { archive: tiny.tar } }
            services:
              db: { <<: *tiny, volumes: [/data, "./settings:/var/run/settings"], {{keys}} }
              job: { <<: *tiny, entrypoint: [sleep, "0"] }
              client: { <<: *tiny, entrypoint: [sleep, "5"], depends_on: { job: { condition: service_completed_successfully } } }
            x-simgraph:
              workload: client
              script: [{ wait: 1s, fault: power-loss, on: db, for: 1s }]
            """);
        return SystemPlan.Of(HostedSystem.Load(_folder.Path), new HostedPlan());
    }
}
