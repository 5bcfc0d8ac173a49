// The API for tests. It executes the same runs as the command line, but reports a failure as an exception instead of an exit code.

using System.Text;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Testing;

namespace SimGraph.Hosting;

/// <summary>
/// Simulated machines that run unmodified .NET programs: the services of a <see cref="HostedSystem"/>, or machines that are added one by
/// one. A run of added machines ends when the program of the last one exits. Hosting needs Linux: on Windows and macOS, the methods
/// throw <see cref="PrivateRuntimeException"/>.
/// </summary>
public sealed class HostedWorld
{
    private readonly List<string> _machines = [];
    private readonly List<string> _unreliable = [];
    private readonly HostedSystem[] _systems = [];
    private readonly ProgramFiles _programs = new(Console.Error.WriteLine);

    /// <summary>Creates a world without machines. See <see cref="Add"/>.</summary>
    public HostedWorld()
    {
    }

    /// <summary>Creates a world that runs a system. Of several systems, each seed picks one.</summary>
    public HostedWorld(params HostedSystem[] systems)
    {
        ArgumentNullException.ThrowIfNull(systems);
        Array.ForEach(systems, static system => ArgumentNullException.ThrowIfNull(system, nameof(systems)));
        _systems = [.. systems];
    }

    /// <summary>The faults to inject: one of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>
    /// Whether all programs are signaled to stop at the end of a run, and must not leak any thread, timer, socket, file or sleeping task
    /// when they return from <c>Main</c>. Without it, a system is checked only for the user's own work that still runs.
    /// </summary>
    public bool ChecksLeaks { get; init; }

    /// <summary>
    /// Leaks that <see cref="ChecksLeaks"/> accepts. Each is a type (<c>thread</c>, <c>timer</c>, <c>delay</c>, <c>socket</c>, <c>file</c>,
    /// <c>view</c>, <c>watcher</c> or <c>work</c>), or a name in its report, such as the class, method or source file that created it.
    /// </summary>
    /// <exception cref="ArgumentException">An item is empty.</exception>
    public IReadOnlyList<string> AllowedLeaks
    {
        get;
        init => field = value.Any(string.IsNullOrWhiteSpace) ? throw new ArgumentException("a name is empty", nameof(value)) : [.. value];
    } = [];

    /// <summary>The names of checks that are switched off, such as <c>hosted.handler-exception</c>.</summary>
    /// <exception cref="ArgumentException">A name is unknown. The message lists the known ones.</exception>
    public IReadOnlyList<string> IgnoredChecks
    {
        get;
        init => field = HostedChecks.FindUnknown(value) is { } error ? throw new ArgumentException(error, nameof(value)) : [.. value];
    } = [];

    /// <summary>
    /// The exceptions of request handlers and background services that were not violations in the latest exploration or run, for instance
    /// because a fault explains them. Each key names the type and the place, and its value is the count.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, long>> ToleratedExceptions { get; private set; } = [];

    /// <summary>
    /// What the latest exploration or run could not check, for instance because a library lacks a member that the simulator reads. Each
    /// item has the reason and the remedy.
    /// </summary>
    public IReadOnlyList<string> Gaps { get; private set; } = [];

    /// <summary>
    /// Whether threads are also switched at locks, interlocked operations, fields, array elements and calls on collections, in the programs
    /// and their packages. In the assemblies of projects, unsynchronized use of a collection is a violation.
    /// </summary>
    public bool FindsRaces { get; init; }

    /// <summary>
    /// Whether <see cref="ExploreAsync"/> executes many runs in one process, and resets static fields between them. On by default. Failures
    /// are confirmed in a new process, and a few seeds always get new processes.
    /// </summary>
    public bool ReusesProcesses { get; init; } = true;

    /// <summary>
    /// Native libraries (<c>libgit2</c>) and unsupported calls (<c>libc!fork</c>) that reach the real system instead of ending the run.
    /// Their effects are real, no faults are injected into them, and a seed may no longer be reproducible.
    /// </summary>
    public IReadOnlyList<string> AllowedCalls { get; init; } = [];

    /// <summary>The CPU time that a run may use without completing a step. Defaults to 1 minute.</summary>
    public TimeSpan RunLimit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The date and time at which each run starts. By default, runs start on 2026-01-01 or when the programs' certificates are valid, and
    /// some seeds start just before midnight, the end of a month or a change of daylight saving time.
    /// </summary>
    public DateTimeOffset? Start { get; init; }

    /// <summary>The virtual time after which a run that has not ended is a violation. Defaults to ten years.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The time zone of programs without their own <c>TZ</c>, such as <c>Asia/Tokyo</c>. Otherwise most seeds have UTC.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The culture of .NET programs without their own <c>LANG</c>, such as <c>de-DE</c>. Defaults to <c>invariant</c>.</summary>
    public string? Culture { get; init; }

    /// <summary>Like <see cref="HostedSystem.HistoryModel"/>, and also for added machines. It takes precedence.</summary>
    public string? HistoryModel { get; init; }

    /// <summary>The names of the <c>Sometimes</c> and <c>Reachable</c> checks that held in no run of the latest exploration.</summary>
    public IReadOnlyList<string> MissedProbes { get; private set; } = [];

    /// <summary>The number of runs of the latest exploration whose history was not decided within the limits.</summary>
    public long UndecidedHistories { get; private set; }

    /// <summary>The number of concurrent runs; 0 means one per core.</summary>
    public int Jobs { get; init; }

    /// <summary>How long <see cref="ExploreAsync"/> shrinks a failure; zero reports the original run. Defaults to 5 seconds.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public TimeSpan ShrinkTime
    {
        get;
        init => field = value >= TimeSpan.Zero ? value : throw new ArgumentOutOfRangeException(nameof(value), "the time is negative");
    } = FailureAnalysis.DefaultShrinkTime;

    /// <summary>The reports of the data races in the last <see cref="ExploreAsync"/>, one for each field or object.</summary>
    public IReadOnlyList<string> DataRaces { get; private set; } = [];

    /// <summary>Lets the simulator's own tests supply an existing runtime.</summary>
    internal PrivateRuntime? Runtime { get; init; }

    internal HostingPlatform Platform { get; init; } = HostingPlatform.Current;

    /// <summary>Adds a machine, which starts one second after the previous one.</summary>
    /// <param name="name">The name of the machine, which is also its host name.</param>
    /// <param name="program">The program that the machine runs.</param>
    /// <param name="isUnreliable">
    /// Whether the machine may crash, lose power, be signaled to stop, hang or be partitioned at any time, and then recover.
    /// </param>
    /// <exception cref="InvalidOperationException">The world runs a <see cref="HostedSystem"/>.</exception>
    public HostedWorld Add(string name, HostedProgram program, bool isUnreliable = false)
    {
        Platform.Require();
        if (_systems.Length > 0)
        {
            throw new InvalidOperationException("this world runs a system; add a service to that system instead of a machine");
        }

        ArgumentNullException.ThrowIfNull(program);
        ArgumentException.ThrowIfNullOrEmpty(name);
        string text = HostedCommandText.Format(program.ToCommand(name));
        HostedCommandText.Parse(text);
        _machines.Add(text);
        if (isUnreliable)
        {
            _unreliable.Add(name);
        }

        return this;
    }

    /// <summary>Runs seeds until one fails.</summary>
    /// <exception cref="HostedViolationException">
    /// A program, a request handler or a background service threw, a program exited with a nonzero code, a server ended by itself, the
    /// run hung, a check or the history failed, two runs of the same seed diverged, or the runs prove nothing.
    /// </exception>
    /// <exception cref="FormatException">The system is invalid, or a project does not build.</exception>
    public async Task ExploreAsync(long seeds, ulong fromSeed = 1, CancellationToken cancellationToken = default)
    {
        Platform.Require();
        int jobs = Jobs > 0 ? Jobs : Environment.ProcessorCount;
        using WarmPool? warm = ReusesProcesses ? WarmPool.ForCampaign(Console.Error.WriteLine, seeds, jobs) : null;
        HostedScenario scenario = CreateScenario(print: null, warm);
        scenario.ShrinksWarm = ReusesProcesses;
        foreach (HostedPlan plan in scenario.Plans)
        {
            SystemSwarm.Checked(plan);
        }

        await Task.Run(() => scenario.Prepare(cancellationToken), cancellationToken);
        var campaign = new Explorer(scenario, new ExplorerOptions
        {
            Profile = Profile,
            FromSeed = fromSeed,
            Seeds = seeds,
            Jobs = jobs,
            RunTimeMax = TimeSpan.MaxValue,
            Sweeps = Sweep.PlannerFor(scenario, Profile),
        });
        CampaignReport report = await Task.Run(() => campaign.Run(cancellationToken), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        ToleratedExceptions = HostedChecks.ToleratedIn(report.Counters);
        Gaps = RunGaps.Sentences(report.Counters);
        DataRaces = [.. report.Races.Select(static seen => string.Join('\n', seen.Race.Lines()))];
        MissedProbes = [.. report.RequiredProbesMissed.Union(report.Probes.Keys.Where(name => report.Probes[name].Hits == 0))];
        UndecidedHistories = report.Counters.GetValueOrDefault(WorkloadModels.UndecidedCounter);
        var analysis = new FailureAnalysis(scenario, Profile, static path => RunCommands.OfTool($"simgraph repro \"{path}\""))
        {
            ShrinkTime = ShrinkTime,
            Jobs = jobs,
            StopShrinking = cancellationToken,
            Abort = cancellationToken,
        };
        if (report is { Runs: > 0, Violations: [], Shortcoming: { } shortcoming })
        {
            var inconclusive = new Violation(ViolationClass.Harness, HostedChecks.Inconclusive, shortcoming, 0, TimeSpan.Zero);
            FailureReport shown = analysis.ShowViolation(ViolationGroup.OfRun(inconclusive, fromSeed, CommandsOf(scenario, fromSeed)));
            throw new HostedViolationException(shown, fromSeed, string.Empty);
        }

        if (report.Violations is [var first, ..])
        {
            // The exception has the output of the original run, also if its message shows a smaller one.
            (string output, FailureReport? original) = await ObserveAsync(first.FirstSeed, given: null, first.Case, cancellationToken);
            FailureReport Show()
            {
                ViolationGroup found = analysis.Keep(first, CommandsOf(scenario, first.FirstSeed), PathOf(first.FirstSeed, first.Hash));
                return !first.Case.IsPlain ? analysis.Show(found)
                    : analysis.ShowShrunk(found) ?? (original is null ? analysis.ShowViolation(found) : analysis.WithPage(original, found));
            }

            FailureReport shown = await Task.Run(Show, CancellationToken.None);
            throw new HostedViolationException(shown, first.FirstSeed, output);
        }
    }

    /// <summary>Runs one seed, and returns what the programs printed, each line with its virtual time and machine.</summary>
    /// <exception cref="HostedViolationException">The run failed, for one of the reasons listed for <see cref="ExploreAsync"/>.</exception>
    public Task<string> RunAsync(ulong seed, CancellationToken cancellationToken = default) =>
        RunOnceAsync(seed, given: null, cancellationToken);

    /// <summary>Runs one case, whatever the <see cref="Profile"/> is, and returns what the programs printed.</summary>
    /// <exception cref="HostedViolationException">The run failed, for one of the reasons listed for <see cref="ExploreAsync"/>.</exception>
    /// <exception cref="ArgumentException">A fault is invalid, or names a machine that does not exist.</exception>
    public Task<string> ReplayAsync(HostedCase hostedCase, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(hostedCase);
        return RunOnceAsync(hostedCase.Seed, hostedCase, cancellationToken);
    }

    private async Task<string> RunOnceAsync(ulong seed, HostedCase? given, CancellationToken cancellationToken)
    {
        (string output, FailureReport? failure) = await ObserveAsync(seed, given, failed: null, cancellationToken);
        return failure is null ? output : throw new HostedViolationException(failure, seed, output);
    }

    private async Task<(string Output, FailureReport? Failure)> ObserveAsync(
        ulong seed, HostedCase? given, RunCase? failed, CancellationToken cancellationToken)
    {
        bool hasFailed = failed is not null;
        Platform.Require();
        var output = new StringBuilder();
        HostedScenario scenario = CreateScenario(line => output.AppendLine(line));
        await Task.Run(() => scenario.Prepare(cancellationToken), cancellationToken);
        var capture = new RunCapture(scenario, RunCapture.TitleOf(scenario, Profile, seed));
        ScenarioRequest request =
            capture.Attach(new ScenarioRequest { Seed = seed, Profile = Profile, CaptureStacks = hasFailed, Abort = cancellationToken });
        var drawn = (HostedPlan)(failed?.Plan ?? scenario.Plan(request));
        HostedPlan plan = given?.ApplyTo(drawn) ?? drawn;
        ScenarioOutcome outcome = await Task.Run(() => scenario.Run(request, plan), cancellationToken);
        RunResult result = outcome.Result;
        cancellationToken.ThrowIfCancellationRequested();
        ToleratedExceptions = HostedChecks.ToleratedIn(result.Counters);
        Gaps = RunGaps.Sentences(result.Counters);
        RunCommands commands = given is null ? CommandsOf(scenario, seed) : new($"call {nameof(ReplayAsync)} with the same case");

        // The page of a campaign's failure is written after shrinking.
        string? path = hasFailed ? null : PathOf(seed, result.Hash);
        return (output.ToString(), result.Violation is null ? null : FailureAnalysis.Present(capture, outcome, commands, path));
    }

    // The hash separates the files of different worlds.
    private static string PathOf(ulong seed, ulong hash) => TestFiles.PathOf(FormattableString.Invariant($"host {seed} {(uint)hash:x8}"));

    // A system that the test has changed after loading it is not the one that its files describe.
    private static bool IsAsInFiles(HostedSystem system)
    {
        try
        {
            return system.Files is not [] && PlanText.Write(HostedSystem.Load(system.Files)) == PlanText.Write(system);
        }
        catch (UsageException)
        {
            return false;
        }
    }

    private RunCommands CommandsOf(HostedScenario scenario, ulong seed) => _systems is [] || (_systems is [var only] && IsAsInFiles(only))
        ? RunCommands.OfTool(FormattableString.Invariant($"simgraph host --seed {seed} --profile {Profile} {scenario.ToOptions()}"))
        : new RunCommands(FormattableString.Invariant($"call {nameof(RunAsync)}({seed}) on the same world"));

    private HostedScenario CreateScenario(Action<string>? print, WarmPool? warm = null)
    {
        if (_machines.Count + _systems.Length == 0)
        {
            throw new InvalidOperationException("a hosted world needs a machine or a system");
        }

        var plan = new HostedPlan
        {
            Machines = [.. _machines],
            Calendar = RunCalendar.Of(Start, Duration).In(TimeZone, Culture),
            Unreliable = [.. _unreliable],
            ChecksLeaks = ChecksLeaks,
            AllowedLeaks = [.. AllowedLeaks],
            ChecksServices = true,
            IgnoredChecks = [.. IgnoredChecks],
            FindsRaces = FindsRaces,
            AllowedCalls = [.. AllowedCalls],
            HistoryModel = HistoryModel,
            RunTimeout = RunLimit,
        };
        return new HostedScenario(_systems is [] ? [plan] : [.. _systems.Select(system => SystemPlan.Of(system, plan))])
        {
            Programs = _programs,
            Runtime = Runtime,
            Print = print,
            Warm = warm,
        };
    }
}
