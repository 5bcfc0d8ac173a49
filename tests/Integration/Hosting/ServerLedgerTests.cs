using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A short form of <c>.ci/checks/databases</c>, with the same Compose files.</summary>
[Nightly("hosting")]
public sealed class ServerLedgerTests(PatchingFixture fixture)
{
    private const int Seeds = 4;

    [Theory]
    [InlineData("postgres", "synchronous_commit=off")]
    [InlineData("redis", "everysec")]
    public void Seeds_repeat_and_only_a_server_that_may_lose_commits_does(string image, string lastArgument)
    {
        InstalledPrograms.RequireServer(image);
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);

        // The pool also compares its first runs with new processes.
        HostedScenario random = ScenarioOf(Load($"{image}.yaml"), pool);
        RunResult[] first = [.. Enumerable.Range(1, Seeds).Select(seed => Run(random, (ulong)seed))];
        Assert.All(first, result => Assert.Null(result.Violation));
        Assert.All(first, result => Assert.Equal(result.Hash, Run(random, result.Seed).Hash));

        HostedSystem durable = Load($"{image}.yaml", "power-losses.yaml");
        RunResult kept = Run(ScenarioOf(durable, pool), seed: 1);
        Assert.Null(kept.Violation);
        Assert.Equal(5, kept.Faults["power-loss"]);

        HostedService server = durable.Services.Single(static service => service.Name == "db");
        HostedProgram hasty = server.Program with { Arguments = [.. server.Program.Arguments.SkipLast(1), lastArgument] };
        HostedSystem lossy = durable with { Services = [server with { Program = hasty }, .. durable.Services.Except([server])] };

        // The pool would take the same seed for a repetition of the previous run.
        Assert.Equal("history.not-linearizable", Run(ScenarioOf(lossy, pool), seed: 2).Violation?.Name);
        Assert.Empty(reports);
    }

    // The clients are built with these tests.
    private static HostedSystem Load(params string[] files)
    {
        string folder = RepositoryFiles.Find("tests", "Programs", "DatabaseClients", "Ledgers");
        string clients = BuiltPrograms.Of("tests/Programs/DatabaseClients", "SimGraph.DatabaseClients");
        HostedSystem system = HostedSystem.Load([.. files.Prepend("ledger.yaml").Select(file => Path.Join(folder, file))]);
        return system with
        {
            Services =
                [.. system.Services.Select(one => one.Name == "db" ? one : one with { Program = one.Program with { Path = clients } })],
        };
    }

    private static RunResult Run(HostedScenario scenario, ulong seed) =>
        scenario.Run(new ScenarioRequest { Seed = seed, Choices = new SeededChoices(seed) }).Result;

    private HostedScenario ScenarioOf(HostedSystem system, WarmPool pool) =>
        new(SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout })) { Runtime = fixture.Runtime, Warm = pool };
}
