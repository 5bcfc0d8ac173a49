using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Results;
using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

// Hosted programs are an ordinary scenario, so they get the same campaigns, recordings, replays, shrinking, event logs and diagrams. The
// only difference is that the world runs in a child process.

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>The scenario that runs unmodified .NET programs.</summary>
/// <param name="plans">The base configurations, of which the seed picks one. The profile of each request sets the faults.</param>
internal sealed class HostedScenario(params IReadOnlyList<HostedPlan> plans)
    : PlannedScenario<HostedPlan>, IShrinkingScenario, ISweptScenario, IProtocolSource, ISecretPlans
{
    public const string ScenarioName = "host";

    private static readonly string TestRunner =
        Path.Join(Path.GetDirectoryName(typeof(HostedScenario).Assembly.Location), "SimGraph.TestRunner.dll");

    private readonly Lock _gate = new();
    private readonly PresetServices _presets = new(Console.Error.WriteLine);
    private readonly RequestedImages _images =
        new(plans is [var first, ..] ? first.ContainerImages : null, Environment.GetEnvironmentVariable, Console.Error.WriteLine);

    private readonly TestPaths _testPaths = new();
    private readonly ExpectedServers _expected = new();
    private readonly SubstitutionReview _substitution = new();
    private CertificateValidity? _certificates;
    private RunLauncher? _launcher;
    private ContainerServices? _containers;
    private IReadOnlyList<string>? _probes;

    public IReadOnlyList<HostedPlan> Plans => plans;

    public PlanSecrets Secrets => field ??= new PlanSecrets(plans);

    /// <summary>Builds the programs. Scenarios that share it build each project once.</summary>
    public ProgramFiles Programs { get; init; } = new(Console.Error.WriteLine);

    /// <summary>The <see cref="Name"/> in reports and recordings.</summary>
    public string Label { get; init; } = ScenarioName;

    /// <summary>The arguments of <c>simgraph host</c> that select these plans, if they come neither from files nor from machines.</summary>
    public string? Arguments { get; init; }

    public IReadOnlyList<IProtocol> Protocols { get; init; } = ServerProtocols.All;

    /// <summary>An existing private runtime; null to find or create one.</summary>
    public PrivateRuntime? Runtime { get; init; }

    /// <summary>Receives each line of program output, on any thread. If null, the last lines are added to the violation message.</summary>
    public Action<string>? Print { get; init; }

    /// <summary>Executes the runs of a campaign, or the variants of a failure, if set. The caller disposes it.</summary>
    public WarmPool? Warm { get; set; }

    /// <summary>Answers the runs in warm processes whose inputs have not changed, if set.</summary>
    public ResultCache? Results { get; set; }

    /// <summary>Whether shrinking starts warm processes of its own if <see cref="Warm"/> is null, as after a short campaign.</summary>
    public bool ShrinksWarm { get; set; }

    /// <summary>
    /// Whether choices come from the request's choice source, at the cost of one round trip each. Otherwise they come from the seed, so a
    /// recording stays usable when the programs change.
    /// </summary>
    public bool ForwardsChoices { get; set; }

    /// <summary>Whether one of the <see cref="RunGaps"/> makes a campaign of a system inconclusive.</summary>
    public bool MustBeComplete { get; set; }

    public override string Name => Label;

    public override string Description => "programs as they were built";

    public override IReadOnlyList<string> RequiredProbes =>
        _probes ??= DeclaredProbes.In(plans.SelectMany(plan => PlanPaths.HostedProgramsOf(Programs.Resolve(plan, CancellationToken.None))));

    public override long RunsForProbes =>
        plans.Any(static plan => plan.IgnoredChecks.Contains(HostedChecks.MissedProbe)) ? long.MaxValue : base.RunsForProbes;

    bool IPlannedScenario.IsPlanRecorded => true;

    // Tests run in a few warm processes, so precompiling takes minutes and saves each command only seconds. Their user has to ask for it.
    private bool Precompiles => plans[0].Test is null;

    BuildIdentity IScenario.Build => _presets.Identify(MachineCheck.Identify(ProgramIdentity.Of(BuildAll(CancellationToken.None))), plans);

    /// <summary>Creates the scenario from a recorded plan.</summary>
    /// <exception cref="UsageException">A program does not exist, or the plan belongs to another scenario.</exception>
    public static HostedScenario Of(string plan, PrivateRuntime? runtime = null, Action<string>? print = null, string label = ScenarioName)
    {
        var recorded = (HostedPlan)PlanText.Read(plan, typeof(HostedPlan));
        foreach (string machine in recorded.Machines)
        {
            HostedCommandText.Parse(machine);
        }

        return new HostedScenario(recorded) { Runtime = runtime, Print = print, Label = label };
    }

    /// <summary>Returns the <c>simgraph host</c> options that reproduce this plan.</summary>
    public string ToOptions() => Arguments ?? PlanOptions.ToArguments(Secrets.Conceal(plans[0]));

    // The tool generates the credentials of a built-in system, so a user could not supply them.
    object ISecretPlans.Conceal(object plan) => Arguments is not null ? plan
        : Secrets.Conceal((HostedPlan)plan) with { ContainerImages = _images.Digests.IsEmpty ? null : _images.Digests };

    object ISecretPlans.Reveal(object plan) => Secrets.Reveal((HostedPlan)plan);

    /// <summary>Names the builds of this scenario's programs that a recording has run.</summary>
    public IEnumerable<string> BuildsIn(RunArtifact artifact) =>
        ProgramIdentity.Describe(artifact.Build, BuildAll(CancellationToken.None)).Concat(PresetServices.ServersIn(artifact.Build))
            .Concat(plans.SelectMany(PlanServers.DescribeImages).Distinct());

    /// <summary>Builds the programs' projects, and creates the private runtime and the data folders that do not exist yet.</summary>
    /// <exception cref="PrivateRuntimeException">No private runtime can be created on this machine.</exception>
    /// <exception cref="UsageException">A program cannot be hosted, or the programs need conflicting runtime settings.</exception>
    public void Prepare(CancellationToken cancellation)
    {
        RunLauncher launcher = GetLauncher(cancellation);
        foreach (HostedPlan plan in plans)
        {
            _presets.Prepare(Programs.Resolve(plan, cancellation), launcher, cancellation);
        }
    }

    public override ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan) => Run(request, plan, Warm, Print);

    /// <summary>Runs a plan with other values for <see cref="Warm"/> and <see cref="Print"/>.</summary>
    public ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print)
    {
        if (plan.Test is null)
        {
            var standIns = new StandInEvidence();
            ScenarioOutcome outcome = Execute(request, plan, warm, print, standIns, static _ => PortSetup.Closed);
            RunResult result = standIns.Annotate(outcome.Result);
            if (RunGaps.PremisesOf(result.Counters) is [_, ..] unmet)
            {
                result = result with { Counters = Premises.Sum(result.Counters.Concat(unmet)) };
            }

            return outcome with { Result = MustBeComplete ? RunGaps.Forbid(result) : result };
        }

        var quiet = new ScenarioRequest { Seed = TestRun.QuietSeed, Abort = request.Abort };
        plan = RequestResults.WithReferences(plan, references => Run(quiet, references, Warm, static _ => { }));
        bool isWatched = warm is null || request.TraceListener is not null;
        ExpectedServers.Execution execute = Tests(request, warm, print), probe = Tests(quiet, Warm, null);
        return _testPaths.Run(
            plan, isWatched, chosen => _expected.Run(chosen, isWatched, execute, probe),
            chosen => _expected.Run(chosen, isWatched: false, probe, probe));

        ExpectedServers.Execution Tests(ScenarioRequest asked, WarmPool? pool, Action<string>? output) =>
            (chosen, setupOf) => RunTests(asked, chosen, pool, output, setupOf);
    }

    private ScenarioOutcome RunTests(
        ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print, Func<int, PortSetup> setupOf)
    {
        var standIns = new StandInEvidence();
        ScenarioOutcome outcome = TestResults.Collect(request, plan, (view, given) => Execute(view, given, warm, print, standIns, setupOf));
        return outcome with { Result = standIns.Judge(_substitution.Review(outcome.Result), TestPlan.RunOf(plan)) };
    }

    private ScenarioOutcome Execute(
        ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print, StandInEvidence standIns,
        Func<int, PortSetup> setupOf)
    {
        RunLauncher launcher = GetLauncher(request.Abort);
        HostedPlan built = _presets.Prepare(Programs.Resolve(plan, request.Abort), launcher, request.Abort);
        standIns.Add(built.System.Services.SelectMany(service => _presets.DifferencesOf(service)));
        standIns.Add(launcher.Differences);
        HostedRequest wanted = RequestOf(request, built, ForwardsChoices);
        bool isOfCampaign = print is null && request.Choices is SeededChoices && wanted == new HostedRequest(request.Seed, built);

        // Only variants have a step limit. The failure itself, which is counted and described, runs in a new process.
        bool isVariant = wanted is { SendsEvents: false, StopAtStep: < long.MaxValue };
        WarmPool? pool = isOfCampaign || isVariant || warm is { IsChecked: false } ? warm : null;
        if (Precompiles && (pool is not null || plan.System.Rules.HasContainers))
        {
            launcher.Precompile(request.Abort);
        }

        wanted = wanted with { SendsEvents = wanted.SendsEvents || plan.ListsCalls };
        var observed = new ObservedRun(request, plan, print, standIns) { IsVariant = isVariant };
        RunResult result =
            pool is not null && Results is { } cache ? cache.Run(wanted, launcher.Identity, Start, Launch) : Launch(wanted, Start).Result;
        (result, IReadOnlyList<ServiceCall>? calls) = observed.Complete(RunGaps.Add(result, launcher.Gaps), Protocols);
        return new ScenarioOutcome(result, List(plan)) { Details = calls };

        PreparedContainer Start(ContainerRequest wish) => StartContainer(wish, standIns, setupOf, request.Abort);

        (RunResult Result, bool MayBeKept) Launch(HostedRequest run, Func<ContainerRequest, PreparedContainer> start)
        {
            RunResult RunIn(RunProcess process, HostedRequest sent) => observed.RunIn(process, sent, start);
            return (pool?.Run(run, launcher, RunIn, request.Abort) ?? launcher.RunOnce(run, RunIn), !standIns.HasSeenError);
        }
    }

    private static HostedRequest RequestOf(ScenarioRequest request, HostedPlan built, bool forwardsChoices) => new(request.Seed, built)
    {
        TestRunner = built.Test is null ? null : TestRunner,
        StopAtStep = request.StopAtStep,
        BreakAtStep = request.BreakAtStep,
        Variation = request.Variation,
        SendsEvents = request.TraceListener is not null,
        CapturesStacks = request.TraceListener is not null && request.CaptureStacks,
        AsksForChoices = forwardsChoices && request.Choices is not null,
    };

    private PreparedContainer StartContainer(
        ContainerRequest request, StandInEvidence standIns, Func<int, PortSetup> setupOf, CancellationToken cancellation)
    {
        PortSetup? setup = request.LocalPort is { } port ? setupOf(port) : null;
        if (setup == PortSetup.Closed)
        {
            return new PreparedContainer(Service: null, Problem: null);
        }

        PreparedContainer container = _containers!.Prepare(request, _launcher!, cancellation);

        // A test may pass without its server, which says nothing about a recorded failure.
        bool isReplay = plans[0].ContainerImages is not null;
        if (isReplay && container.IsBroken)
        {
            throw new BrokenServerException($"the recorded tests need {request.Image}, but {container.Problem}");
        }

        standIns.Add(_presets.DifferencesOf(container.Service, isLocal: setup is not null));
        return container with { CreatesDatabases = setup == PortSetup.WithDatabases };
    }

    public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation)
    {
        WarmPool? ofCampaign = Warm;
        using WarmPool? own = ofCampaign is null && ShrinksWarm ? new WarmPool(Console.Error.WriteLine) : null;
        Warm = ofCampaign ?? own;
        try
        {
            return loop.Run(HostedPasses.PlanOf(loop).Test is null ? new HostedPasses() : new TestPasses(), cancellation);
        }
        finally
        {
            Warm = ofCampaign;
        }
    }

    public ISweepPlanner? CreatePlanner(string profile) => plans[0] switch
    {
        { Test: not null } => null,
        _ when profile is Profiles.Swarm or Profiles.Brutal => new ReversalPlanner(new HostedSweepPlanner()),
        { FindsRaces: true } => new ReversalPlanner(others: null),
        _ => null,
    };

    public object AddSweep(object plan, string sweep) => HostedSweep.Parse(sweep).ApplyTo((HostedPlan)plan);

    protected override HostedPlan Draw(PlanChoices choices, string profile)
    {
        HostedPlan plan = plans[plans.Count == 1 ? 0 : choices.Draw("system", plans.Count)];
        return new SystemSwarm(plan, choices, profile).Draw() with
        {
            Folder = plan.Folder ?? Environment.CurrentDirectory,
            Calendar = DrawCalendar(plan, choices, profile),
            Scheduling = Scheduling.Draw(choices, profile).WithStrategyOf(plan.Scheduling, choices),
        };
    }

    // The description of a system is long, and its variables may be secret.
    private IReadOnlyList<KeyValuePair<string, string>> List(HostedPlan plan)
    {
        plan = plan.System.Rules.ListsMachines || plan.Variables is not [] ? Secrets.Conceal(plan) : plan;
        IReadOnlyList<KeyValuePair<string, string>> options =
            PlanListing.Of(plan with { Folder = null, Machines = plan.System.Rules.ListsMachines ? plan.Machines : [] });
        return plan.System.Name is { } name ? [new(nameof(plan.System), name), .. options] : options;
    }

    private RunCalendar DrawCalendar(HostedPlan plan, PlanChoices choices, string profile)
    {
        _certificates ??= CertificateValidity.Of(
            BuildAll(CancellationToken.None).Select(HostedCommandText.Parse),
            [.. plans.SelectMany(static one => one.Variables).Distinct()],
            plans.SelectMany(static one => one.System.Services).SelectMany(static service => service.Volumes),
            DateTimeOffset.UtcNow);

        // Most systems are healthy within milliseconds.
        TimeSpan workloadStart = (plan.System.Rules.StartInterval ?? TimeSpan.Zero) * (plan.System.Services.Count - 1);
        return plan.Calendar.Draw(choices, profile, workloadStart, _certificates);
    }

    /// <summary>Returns every command that a run can start, with its assembly.</summary>
    private string[] BuildAll(CancellationToken cancellation) =>
        [.. plans.SelectMany(plan => PlanPaths.CommandsOf(Programs.Resolve(plan, cancellation))).Distinct()];

    private void CheckMachine(string[] commands)
    {
        if (plans.Any(static plan => plan.System.Services.Any(static service => service.IsNative))
            || Array.Exists(commands, static command => ProgramKind.IsNative(HostedCommandText.Parse(command).Program)))
        {
            MachineCheck.RequireNative();
        }

        MachineCheck.Lacks().ToList().ForEach(static lack => Console.Error.WriteLine($"Note: {lack.Text}: {lack.Remedy}."));
    }

    private RunLauncher GetLauncher(CancellationToken cancellation)
    {
        lock (_gate)
        {
            if (_launcher is null)
            {
                HostingPlatform.Current.Require();
                RunHistory.CheckModels(plans);
                string[] commands = BuildAll(cancellation);
                CheckMachine(commands);
                int major = RuntimeProperties.MajorOf(commands.Select(static command => HostedCommandText.Parse(command).Program));
                PrivateRuntime runtime = Runtime?.Major >= major ? Runtime
                    : PrivateRuntime.Ensure(Console.Error.WriteLine, cancellation, precompile: Precompiles, major: major);
                _images.UnpackRecorded(cancellation);
                _containers = new ContainerServices(_images, _presets);
                _launcher = new RunLauncher(runtime, commands, cancellation) { Secrets = Secrets.Values };
                PresetServices.RemoveUnfinished(_launcher);
                foreach (string command in plans[0].Test is null ? [] : commands)
                {
                    var provider = new PostgresProvider(HostedCommandText.Parse(command).Program, _launcher.Cache);
                    provider.Ensure(Console.Error.WriteLine, cancellation);
                }
            }

            return _launcher;
        }
    }
}
