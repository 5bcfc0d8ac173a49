using System.Reflection;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Results;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>The scenario that runs the tests of an assembly, and prepares the servers and containers that they ask for.</summary>
internal sealed class TestRunScenario : HostedScenario, IPlannedScenario
{
    private readonly RequestedImages _images;
    private readonly ContainerServices _containers;
    private readonly TestPaths _testPaths = new();
    private readonly ExpectedServers _expected = new();
    private readonly SubstitutionReview _substitution = new();

    public TestRunScenario(TestPlan plan)
        : base(plan)
    {
        _images = new RequestedImages(plan.ContainerImages, Environment.GetEnvironmentVariable, Console.Error.WriteLine);
        _containers = new ContainerServices(_images, Presets);
    }

    /// <summary>Answers the runs in warm processes whose inputs have not changed, if set.</summary>
    public ResultCache? Results { get; set; }

    Type IPlannedScenario.PlanType => typeof(TestPlan);

    // Tests run in a few reused processes, so precompiling, which takes minutes, saves each command only seconds. It is off by default.
    protected override bool Precompiles => false;

    protected override Assembly GuestAssembly => typeof(TestRunScenario).Assembly;

    public override object Conceal(object plan) =>
        (TestPlan)base.Conceal(plan) with { ContainerImages = _images.Digests.IsEmpty ? null : _images.Digests };

    public override ISweepPlanner? CreatePlanner(string profile) => null;

    public override ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan, WarmPool? warm, Action<string>? print)
    {
        var quiet = new ScenarioRequest { Seed = TestRun.QuietSeed, Abort = request.Abort };
        TestPlan complete = RequestResults.WithReferences((TestPlan)plan, references => Run(quiet, references, Warm, static _ => { }));
        bool isWatched = warm is null || request.TraceListener is not null;
        ExpectedServers.Execution execute = Tests(request, warm, print), probe = Tests(quiet, Warm, null);
        return _testPaths.Run(
            complete, isWatched, chosen => _expected.Run(chosen, isWatched, execute, probe),
            chosen => _expected.Run(chosen, isWatched: false, probe, probe));

        ExpectedServers.Execution Tests(ScenarioRequest asked, WarmPool? pool, Action<string>? output) =>
            (chosen, setupOf) => RunTests(asked, chosen, pool, output, setupOf);
    }

    protected override ShrinkReport? RunPasses(ShrinkLoop loop, CancellationToken cancellation) => loop.Run(new TestPasses(), cancellation);

    protected override RunLauncher CreateLauncher(PrivateRuntime runtime, string[] commands, CancellationToken cancellation)
    {
        _images.UnpackRecorded(cancellation);
        RunLauncher launcher = base.CreateLauncher(runtime, commands, cancellation);
        foreach (string command in commands)
        {
            new PostgresProvider(HostedCommandText.Parse(command).Program, launcher.Cache).Ensure(Console.Error.WriteLine, cancellation);
        }

        return launcher;
    }

    private ScenarioOutcome RunTests(
        ScenarioRequest request, TestPlan plan, WarmPool? warm, Action<string>? print, Func<int, PortSetup> setupOf)
    {
        var standIns = new StandInEvidence();
        ScenarioOutcome outcome = TestResults.Collect(request, plan, (view, given) => Execute(view, given, warm, print, standIns, Launch));
        return outcome with { Result = standIns.Judge(_substitution.Review(outcome.Result), TestPlan.RunOf(plan)) };

        RunResult Launch(PreparedRun run)
        {
            PreparedContainer Start(ContainerRequest wish) => StartContainer(wish, run.Launcher, standIns, setupOf, request.Abort);
            (RunResult Result, bool MayBeKept) LaunchForCache(HostedRequest sent, Func<ContainerRequest, PreparedContainer> start) =>
                (run.Launch(sent, start), standIns.PrintedCause is null);

            return run.IsWarm && Results is { } cache
                ? cache.Run(run.Request, run.Launcher.Identity, Start, LaunchForCache)
                : run.Launch(run.Request, Start);
        }
    }

    private PreparedContainer StartContainer(
        ContainerRequest request, RunLauncher launcher, StandInEvidence standIns, Func<int, PortSetup> setupOf,
        CancellationToken cancellation)
    {
        PortSetup? setup = request.LocalPort is { } port ? setupOf(port) : null;
        if (setup == PortSetup.Closed)
        {
            return new PreparedContainer(Service: null, Problem: null);
        }

        PreparedContainer container = _containers.Prepare(request, launcher, cancellation);

        // A test may pass without its server, which says nothing about a recorded failure.
        bool isReplay = Plans[0] is TestPlan { ContainerImages: not null };
        if (isReplay && container.IsBroken)
        {
            throw new BrokenServerException($"the recorded tests need {request.Image}, but {container.Problem}");
        }

        standIns.Add(Presets.DifferencesOf(container.Service, isLocal: setup is not null));
        return container with { CreatesDatabases = setup == PortSetup.WithDatabases };
    }
}
