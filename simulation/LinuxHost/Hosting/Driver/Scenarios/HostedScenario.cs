using System.Reflection;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Threads;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

// Hosted programs are an ordinary scenario, so they get the same campaigns, recordings, replays, shrinking, event logs and diagrams. The
// only difference is that the world runs in a child process. A project that extends runs derives its scenario from this one.

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>The scenario that runs unmodified .NET programs.</summary>
/// <param name="plans">The base configurations, of which the seed picks one. The profile of each request sets the faults.</param>
internal class HostedScenario(params IReadOnlyList<HostedPlan> plans)
    : PlannedScenario<HostedPlan>, IShrinkingScenario, ISweptScenario, IProtocolSource, ISecretPlans
{
    public const string ScenarioName = "host";

    private readonly Lock _gate = new();
    private CertificateValidity? _certificates;
    private RunLauncher? _launcher;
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

    public override IReadOnlyList<string> RequiredProbes => _probes ??= DeclaredProbes.In(
        plans.SelectMany(plan => PlanPaths.HostedProgramsOf(Programs.Resolve(plan, CancellationToken.None)))
            .Where(static program => File.Exists(program) && !ProgramKind.IsNative(program)));

    public override long RunsForProbes =>
        plans.Any(static plan => plan.IgnoredChecks.Contains(HostedChecks.MissedProbe)) ? long.MaxValue : base.RunsForProbes;

    bool IPlannedScenario.IsPlanRecorded => true;

    BuildIdentity IScenario.Build =>
        Presets.Identify(MachineCheck.Identify(ProgramIdentity.Of(BuildAll(CancellationToken.None), GuestAssembly)), plans);

    protected PresetServices Presets { get; } = new(Console.Error.WriteLine);

    /// <summary>Whether the framework and the rewritten assemblies are precompiled without the user asking for it.</summary>
    protected virtual bool Precompiles => true;

    /// <summary>The assembly whose entry point executes the runs.</summary>
    protected virtual Assembly GuestAssembly => typeof(HostedScenario).Assembly;

    /// <summary>Returns the <c>simgraph host</c> options that reproduce this plan.</summary>
    public string ToOptions() => Arguments ?? PlanOptions.ToArguments(Secrets.Conceal(plans[0]));

    // The tool generates the credentials of a built-in system, so a user could not supply them.
    public virtual object Conceal(object plan) => Arguments is not null ? plan : Secrets.Conceal((HostedPlan)plan);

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
            Presets.Prepare(Programs.Resolve(plan, cancellation), launcher, cancellation);
        }
    }

    public override ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan) => Run(request, plan, Warm, Print);

    /// <summary>Runs a plan with other values for <see cref="Warm"/> and <see cref="Print"/>.</summary>
    public virtual ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print)
    {
        var standIns = new StandInEvidence();
        ScenarioOutcome outcome = Execute(request, plan, warm, print, standIns, static run => run.Launch(run.Request, null));
        RunResult result = standIns.Annotate(outcome.Result);
        return outcome with { Result = MustBeComplete ? RunGaps.Forbid(result) : result };
    }

    /// <summary>Prepares a run, lets the caller launch it, and adds its output and its history to the result.</summary>
    protected ScenarioOutcome Execute(
        ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print, StandInEvidence standIns,
        Func<PreparedRun, RunResult> execute)
    {
        RunLauncher launcher = GetLauncher(request.Abort);
        HostedPlan built = Presets.Prepare(Programs.Resolve(plan, request.Abort), launcher, request.Abort);
        standIns.Add(built.System.Services.SelectMany(service => Presets.DifferencesOf(service)));
        standIns.Add(launcher.Differences);
        HostedRequest wanted = RequestOf(request, built, ForwardsChoices);
        bool isPlain = !plan.ReplacesMain && wanted == new HostedRequest(request.Seed, built);
        bool isOfCampaign = isPlain && print is null && request.Choices is SeededChoices;

        // Only variants have a step limit. The failure itself, which is counted and described, runs in a new process.
        bool isVariant = wanted is { SendsEvents: false, StopAtStep: < long.MaxValue };
        WarmPool? pool = isOfCampaign || isVariant || warm is { IsChecked: false } ? warm : null;
        if (Precompiles && (pool is not null || plan.System.Rules.HasContainers))
        {
            launcher.Precompile(request.Abort);
        }

        wanted = wanted with { SendsEvents = wanted.SendsEvents || plan.ListsCalls };
        var observed = new ObservedRun(request, plan, print, standIns) { IsVariant = isVariant };
        RunResult result = execute(new PreparedRun(wanted, launcher, IsWarm: pool is not null, Launch));
        (result, IReadOnlyList<ServiceCall>? calls) = observed.Complete(result, Protocols);
        return new ScenarioOutcome(result, List(plan)) { Details = calls };

        RunResult Launch(HostedRequest run, Func<ContainerRequest, PreparedContainer>? start)
        {
            RunResult RunIn(RunProcess process, HostedRequest sent) => observed.RunIn(process, sent, start);
            return pool?.Run(run, launcher, RunIn, request.Abort) ?? launcher.RunOnce(run, RunIn);
        }
    }

    private static HostedRequest RequestOf(ScenarioRequest request, HostedPlan built, bool forwardsChoices) => new(request.Seed, built)
    {
        StopAtStep = request.StopAtStep,
        BreakAtStep = request.BreakAtStep,
        Variation = request.Variation,
        SendsEvents = request.TraceListener is not null,
        CapturesStacks = request.TraceListener is not null && request.CaptureStacks,
        AsksForChoices = forwardsChoices && request.Choices is not null,
    };

    public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation)
    {
        WarmPool? ofCampaign = Warm;
        using WarmPool? own = ofCampaign is null && ShrinksWarm ? new WarmPool(Console.Error.WriteLine) : null;
        Warm = ofCampaign ?? own;
        try
        {
            return RunPasses(loop, cancellation);
        }
        finally
        {
            Warm = ofCampaign;
        }
    }

    public virtual ISweepPlanner? CreatePlanner(string profile) => plans[0] switch
    {
        _ when profile is Profiles.Swarm or Profiles.Brutal => new ReversalPlanner(new HostedSweepPlanner()),
        { FindsRaces: true } => new ReversalPlanner(others: null),
        _ => null,
    };

    public object AddSweep(object plan, string sweep) => HostedSweep.Parse(sweep).ApplyTo((HostedPlan)plan);

    protected virtual ShrinkReport? RunPasses(ShrinkLoop loop, CancellationToken cancellation) =>
        loop.Run(new HostedPasses(), cancellation);

    /// <summary>Called once, before the first run.</summary>
    protected virtual RunLauncher CreateLauncher(PrivateRuntime runtime, string[] commands, CancellationToken cancellation) =>
        new(runtime, GuestAssembly, commands, cancellation) { Secrets = Secrets.Values };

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
                _launcher = CreateLauncher(runtime, commands, cancellation);
                PresetServices.RemoveUnfinished(_launcher);
            }

            return _launcher;
        }
    }
}
