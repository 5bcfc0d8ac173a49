using System.Text;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs unmodified programs on simulated machines.</summary>
public sealed class HostedProgramTests(PatchingFixture fixture)
{
    private const ulong Seed = 7;
    private static readonly HostedPlan Unlimited = new() { RunTimeout = RealTime.NoTimeout };
    private static readonly string Programs = BuiltPrograms.QuotedHosted;

    [Fact]
    public void A_day_passes_instantly_and_randomness_is_repeatable()
    {
        (RunResult result, string output) = Run(Seed, $"m={Programs} clock");
        Assert.Null(result.Violation);
        Assert.Contains("24 hours, 24 by the wall clock", output, StringComparison.Ordinal);
        (RunResult again, string sameOutput) = Run(Seed, $"m={Programs} clock");
        Assert.Equal((result.Hash, output), (again.Hash, sameOutput));
        Assert.NotEqual(output, Run(Seed + 1, $"m={Programs} clock").Output);
    }

    [Fact]
    public void Output_is_split_into_lines_however_the_program_writes_it()
    {
        string[] lines = Run(Seed, $"m={Programs} print").Output.TrimEnd('\n').Split('\n');
        Assert.Equal(["42", "one line", "", "5 €"], lines.Select(static line => line.Split(" | ")[1]));
    }

    [Theory]
    [InlineData("exit 3", ViolationClass.Safety, "hosted.exit-code")]
    [InlineData("throw", ViolationClass.Unhandled, "unhandled.InvalidOperationException")]
    [InlineData("end throw", ViolationClass.Unhandled, "unhandled.FormatException")]
    [InlineData("end fail-fast", ViolationClass.Safety, "hosted.exit-code")]
    [InlineData("end device", ViolationClass.Harness, "hosted.unsupported-call")]
    [InlineData("unsupported", ViolationClass.Harness, "hosted.unsupported-call")]
    public void An_abnormal_exit_is_a_violation(string command, ViolationClass violation, string name)
    {
        Violation found = Run(Seed, $"m={Programs} {command}").Result.Violation!;
        Assert.Equal((violation, name), (found.Class, found.Name));
    }

    [Fact]
    public void A_deadlock_is_reported_with_the_stacks_of_its_threads()
    {
        Violation found = Run(Seed, $"m={Programs} deadlock").Result.Violation!;
        Assert.Equal(ViolationClass.Liveness, found.Class);
        Assert.Contains("On m, main waits for a Lock (held by ", found.Message, StringComparison.Ordinal);
        Assert.Contains("waits for the lock of a System.Object (held by main)", found.Message, StringComparison.Ordinal);
        Assert.Equal(2, found.Message.Split("HostedPrograms.Threads.Take").Length - 1);
    }

    [Fact]
    public void A_program_loads_its_own_packages()
    {
        string output = Run(Seed, $"m={Programs} package").Output;
        Assert.EndsWith($"| {BuiltPrograms.FolderInRun}{Environment.NewLine}", output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_seed_decides_how_threads_interleave()
    {
        var counts = new HashSet<string>();
        for (ulong seed = 1; seed <= 3; seed++)
        {
            (RunResult result, string output) = Run(seed, $"m={Programs} threads");
            Assert.Null(result.Violation);
            counts.Add(output);
        }

        Assert.Contains(counts, static output => output.Contains("counted 1 of 4", StringComparison.Ordinal));
    }

    [Fact]
    public void Machines_talk_over_the_simulated_network()
    {
        (RunResult result, string output) = Run(Seed, $"server={Programs} echo", $"m={Programs} caller server");
        Assert.Null(result.Violation);
        Assert.Contains("call 0, call 1, call 2", output, StringComparison.Ordinal);
        Assert.Contains("ConnectionRefused", output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_sample_shop_oversells_its_stock()
    {
        string shop = HostedCommandText.Quote(BuiltPrograms.Sample("Shop"));
        string client = HostedCommandText.Quote(BuiltPrograms.Sample("ShopClient"));
        string[] machines = [$"shop={shop} --urls http://0.0.0.0:80", $"me={client} shop"];
        HostedScenario scenario = ScenarioOf(machines);
        var options = new ExplorerOptions { Seeds = 20, Jobs = 1, Profile = Profiles.Performance };
        CampaignReport report = new Explorer(scenario, options).Run(TestContext.Current.CancellationToken);
        ViolationGroup found = Assert.Single(report.Violations);
        Assert.Equal("hosted.exit-code", found.First.Name);
        Assert.Matches("sold [45] of 3", found.First.Message);
    }

    [Fact]
    public void A_recorded_run_replays_without_its_scenario_and_shrinks()
    {
        HostedScenario scenario = ScenarioOf($"m={Programs} exit 3");
        RunArtifact artifact = RunRecorder.Record(scenario, new ScenarioRequest { Seed = Seed, Profile = Profiles.Brutal }, out _);
        HostedScenario recorded = RecordedPlans.ScenarioOf(artifact.Plan!, fixture.Runtime);
        var events = new List<TraceRecord>();
        ReplayReport replay = Replay.Run(recorded, artifact, new ScenarioRequest { Seed = 0, TraceListener = events.Add });
        Assert.True(replay is { HashCameBack: true, ViolationCameBack: true, ChangedAssemblies: [] });
        Assert.Contains(events, static happened => happened.Kind == TraceKind.Violation);

        var plan = (HostedPlan)PlanText.Read(artifact.Plan!, typeof(HostedPlan));
        Assert.NotEqual(NetworkFaultOptions.None, plan.Network);
        using var pool = new WarmPool(Assert.Fail);
        recorded.Warm = pool;
        var options = new ShrinkOptions { Jobs = 1, Time = RealTime.NoTimeout };
        ShrinkReport shrunk = new Shrinker(recorded, FailingCase.Of(Seed, plan), options).Run(CancellationToken.None)!;
        var smallest = (HostedPlan)shrunk.Smallest.Plan;
        Assert.Equal(NetworkFaultOptions.None, smallest.Network);
        Assert.Equal(plan.Machines, smallest.Machines);
    }

    [Theory]
    [InlineData("task", "in SimGraph.HostedPrograms.Leaks.PollAsync")]
    [InlineData("timer", "a timer calls SimGraph.HostedPrograms.Leaks.ServeAsync")]
    [InlineData("socket", "listening socket of port 80 is open")]
    [InlineData("thread", "at SimGraph.HostedPrograms.Leaks.StartThread()")]
    [InlineData("nothing", null)]
    public void Resources_leaked_by_a_stopped_program_are_reported(string leak, string? report)
    {
        HostedPlan plan = Unlimited with { Machines = [$"service={Programs} leak {leak}", $"m={Programs} package"], ChecksLeaks = true };
        var request = new ScenarioRequest { Seed = Seed, Profile = Profiles.Performance };
        Violation? found = new HostedScenario(plan) { Runtime = fixture.Runtime }.Run(request).Result.Violation;
        Assert.Equal(report is null ? null : "hosted.leak", found?.Name);
        Assert.Contains(report ?? string.Empty, found?.Message ?? string.Empty, StringComparison.Ordinal);
    }

    [Theory, Nightly("hosting")]
    [InlineData("race", true, true)]
    [InlineData("race", false, false)]
    [InlineData("race locked", true, false)]
    public void A_data_race_needs_switches_between_accesses(string program, bool findsRaces, bool isFound)
    {
        HostedPlan plan = Unlimited with { Machines = [$"m={Programs} {program}"], FindsRaces = findsRaces };
        var options = new ExplorerOptions { Seeds = 20, Profile = Profiles.Performance };
        using var pool = new WarmPool(static _ => { });
        CampaignReport report = new Explorer(new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool }, options)
            .Run(TestContext.Current.CancellationToken);
        Assert.Equal(isFound ? ["hosted.exit-code"] : [], report.Violations.Select(static group => group.First.Name));
    }

    [Fact]
    public void A_stopped_run_reports_where_its_threads_are()
    {
        HostedScenario scenario = ScenarioOf($"server={Programs} echo", $"m={Programs} caller server");
        ScenarioOutcome complete = scenario.Run(new ScenarioRequest { Seed = Seed, Profile = Profiles.Performance });
        var output = new List<string>();
        scenario = ScenarioOf(output.Add, $"server={Programs} echo", $"m={Programs} caller server");
        var half = new ScenarioRequest { Seed = Seed, Profile = Profiles.Performance, StopAtStep = complete.Result.Steps / 2 };
        Assert.True(scenario.Run(half).Result.Stopped);
        Assert.Contains(output, static line => line.Contains("On server, main waits for", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_violation_exception_includes_a_repro_command()
    {
        HostedWorld world = new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout, ShrinkTime = TimeSpan.Zero }
            .Add("m", new HostedProgram(BuiltPrograms.Hosted, "exit", "3"));
        HostedViolationException violation = await Assert.ThrowsAsync<HostedViolationException>(
            () => world.ExploreAsync(seeds: 3, fromSeed: Seed, TestContext.Current.CancellationToken));
        Assert.Equal("hosted.exit-code", violation.Violation);
        Assert.Matches(@"(?s)^error: SAFETY hosted\.exit-code\n.*\n  page +\S.*\.html", violation.Message);
        string again = $"simgraph host --seed {violation.Seed} --profile swarm --machine \"m={Programs} exit 3\"";
        Assert.Contains(again, violation.Message, StringComparison.Ordinal);
        world = new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout }
            .Add("m", new HostedProgram(BuiltPrograms.Hosted, "threads"));
        Assert.Matches("m \\| counted [1-4] of 4", await world.RunAsync(Seed, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Network_faults_spare_connections_within_a_machine()
    {
        var always = new NetworkFaultOptions { ConnectRefusedPartsPerMillion = 1_000_000, ResetPartsPerMillion = 1_000_000 };
        HostedPlan plan = Unlimited with { Machines = [$"m={Programs} loopback"], Network = always };
        Assert.Null(ScenarioOf([.. plan.Machines]).Run(new ScenarioRequest { Seed = Seed }, plan).Result.Violation);
    }

    [Theory]
    [InlineData("statics", 6, 0)]
    [InlineData("interned", 2, 1)]
    public void A_warm_process_is_reset_or_discarded_without_a_false_alarm(string program, int seeds, int differences)
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);
        var scenario = new HostedScenario(Unlimited with { Machines = [$"m={Programs} {program}"] })
        {
            Runtime = fixture.Runtime,
            Warm = pool,
        };
        var options = new ExplorerOptions { Seeds = seeds, Jobs = 1 };
        Assert.Empty(new Explorer(scenario, options).Run(TestContext.Current.CancellationToken).Violations);
        Assert.True(reports.Count == differences, string.Concat(reports));
    }

    [Fact]
    public void Timers_do_not_depend_on_the_uptime_of_the_real_machine()
    {
        HostedScenario scenario = ScenarioOf($"m={Programs} timer-queue");
        RunResult first = scenario.Run(new ScenarioRequest { Seed = Seed }).Result;
        Assert.Null(first.Violation);
        Assert.Equal(first.Hash, scenario.Run(new ScenarioRequest { Seed = Seed }).Result.Hash);
    }

    [Fact]
    public void Forwarded_choices_decide_a_run_instead_of_its_seed()
    {
        HostedScenario scenario = ScenarioOf($"m={Programs} clock");
        ulong hash = scenario.Run(new ScenarioRequest { Seed = Seed }).Result.Hash;
        scenario.ForwardsChoices = true;
        Assert.Equal(hash, scenario.Run(new ScenarioRequest { Seed = Seed + 1, Choices = new SeededChoices(Seed) }).Result.Hash);
    }

    [Fact]
    public void The_cause_of_a_failure_is_found_in_a_warm_process()
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);
        HostedPlan plan = Unlimited with { Machines = [$"m={Programs} coin"] };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool, ForwardsChoices = true };
        var options = new CauseOptions { Jobs = 1, Time = RealTime.NoTimeout };
        CauseReport? report = new CauseSearch(scenario, FailingCase.Of(Seed, plan), options).Run(TestContext.Current.CancellationToken);
        Assert.Equal("random.hosted", report?.Sealed?.Choice.Site);
        Assert.Equal(1u, report!.Sealed!.Choice.Value % 2);
        Assert.Empty(reports);
    }

    [Fact]
    public void A_run_with_a_breakpoint_waits_for_a_debugger_until_it_is_interrupted()
    {
        using var interrupt = new CancellationTokenSource();
        string printed = string.Empty;
        var request = new ScenarioRequest { Seed = Seed, BreakAtStep = 2, Abort = interrupt.Token };
        Assert.True(ScenarioOf(Interrupt, $"m={Programs} exit 0").Run(request).Result.Stopped);
        Assert.Matches("Attach a debugger to process [0-9]+;", printed);

        void Interrupt(string line)
        {
            printed += line;
            interrupt.Cancel();
        }
    }

    private (RunResult Result, string Output) Run(ulong seed, params string[] machines)
    {
        var output = new StringBuilder();
        var request = new ScenarioRequest
        {
            Seed = seed,
            Profile = Profiles.Performance,
            Abort = TestContext.Current.CancellationToken,
        };
        RunResult result = ScenarioOf(line => output.AppendLine(line), machines).Run(request).Result;
        return (result, output.ToString());
    }

    private HostedScenario ScenarioOf(params string[] machines) => ScenarioOf(print: null, machines);

    private HostedScenario ScenarioOf(Action<string>? print, params string[] machines) => new(Unlimited with { Machines = machines })
    {
        Runtime = fixture.Runtime,
        Print = print,
    };
}
