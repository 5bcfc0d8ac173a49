using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Reuse;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Verdicts;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites;

/// <summary>Executes runs of a built test assembly in child processes, which it owns.</summary>
internal sealed class TestAssembly : ITestAssembly, IDisposable
{
    public const string MachineName = "test";

    private const int EventsMax = 200_000;

    private static readonly string Runner =
        System.IO.Path.Join(System.IO.Path.GetDirectoryName(typeof(TestAssembly).Assembly.Location), "SimGraph.TestRunner.dll");

    private readonly IdleProcesses _idle = new();
    private readonly RunLauncher _launcher;
    private readonly CertificateValidity _certificates;
    private readonly HostedPlan _plan;

    /// <param name="path">The test assembly, in the folder of its build.</param>
    /// <param name="runtime">See <see cref="PrivateRuntime.Ensure"/>.</param>
    /// <param name="cancellation">Cancels the preparation.</param>
    /// <exception cref="FormatException">The assembly does not exist, or its settings are malformed.</exception>
    public TestAssembly(string path, PrivateRuntime runtime, CancellationToken cancellation)
    {
        Path = System.IO.Path.GetFullPath(path);
        if (Array.Find([Path, Runner], static file => !File.Exists(file)) is { } missing)
        {
            throw new FormatException($"{missing} does not exist");
        }

        var command = new HostedCommand(MachineName, Path, []) { WorkingFolder = System.IO.Path.GetDirectoryName(Path) };
        _plan = new HostedPlan
        {
            Machines = [HostedCommandText.Format(command)],
            FindsRaces = true,
            ChecksServices = true,

            // Tests provoke these on purpose.
            IgnoredChecks = [HostedChecks.ServerExit, HostedChecks.HandlerException, HostedChecks.BackgroundException],
        };
        _certificates = CertificateValidity.Of([command], [], DateTimeOffset.UtcNow);
        _launcher = new RunLauncher(runtime, _plan.Machines, cancellation);
        _launcher.Precompile(cancellation);
    }

    public string Path { get; }

    /// <summary>The CPU time after which a run that does not end counts as not simulated.</summary>
    public TimeSpan RunTimeout { get; init; } = TimeSpan.FromSeconds(20);

    public TestRunResult Run(TestRun run, CancellationToken cancellation)
    {
        HostedRequest request = RequestOf(run) with { IsWarm = true };
        string settings = _launcher.SettingsOf(request);
        RunProcess process = _idle.Take(settings) ?? _launcher.Start(request);
        try
        {
            return Execute(process, request, print: null, cancellation);
        }
        finally
        {
            _idle.Return(process, settings);
        }
    }

    public TestRunResult Replay(TestRun run, Action<string>? print, long? breakAtStep, CancellationToken cancellation)
    {
        HostedRequest request = RequestOf(run) with { BreakAtStep = breakAtStep ?? long.MaxValue };
        using RunProcess process = _launcher.Start(request);
        return Execute(process, request, print, cancellation);
    }

    /// <summary>Ends the idle processes. A later run starts a new one.</summary>
    public void Dispose() => _idle.EndAll();

    private static TestRunResult Execute(RunProcess process, HostedRequest request, Action<string>? print, CancellationToken cancellation)
    {
        List<TraceRecord> events = [];
        var caller = new ScenarioRequest { Seed = request.Seed, Abort = cancellation, TraceListener = Keep };
        RunResult world = process.Run(request, caller, print ?? (static _ => { }));
        cancellation.ThrowIfCancellationRequested();
        if (process.TestResult is { } result)
        {
            return result with { Events = events };
        }

        // The process has died, or was stuck in one step.
        Violation violation = world.Violation!;
        return new TestRunResult
        {
            Verdict = TestFailureText.VerdictOf(violation),
            Test = process.LatestTest ?? (request.Plan.Test!.Tests is [var first, ..] ? first.Name : null),
            Signature = violation.Name,
            Message = ViolationText.Of(violation),
            Step = violation.Step,
        };

        void Keep(TraceRecord happened)
        {
            if (events.Count < EventsMax)
            {
                events.Add(happened);
            }
        }
    }

    private HostedRequest RequestOf(TestRun run) => new(run.Seed, PlanOf(run)) { TestRunner = Runner, SendsEvents = run.IsDescribed };

    private HostedPlan PlanOf(TestRun run) =>
        TestEnvironment.Of(run).ApplyTo(_plan with { Test = run, RunTimeout = RunTimeout }, _certificates);
}
