using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Results;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>The hosted scenario of a built test assembly. It owns the warm processes.</summary>
internal sealed class TestAssembly : ITestAssembly, IDisposable
{
    private readonly TestRunScenario _scenario;
    private readonly RunSettings _settings;
    private IReadOnlyList<TestMethod> _listed = [];

    /// <param name="path">The test assembly, in the folder of its build.</param>
    /// <param name="runtime">See <see cref="PrivateRuntime"/>.</param>
    /// <param name="cancellation">Cancels the preparation.</param>
    /// <param name="settings">The run settings, if any.</param>
    /// <param name="compose">The Compose files of the services that the tests use.</param>
    /// <exception cref="UsageException">The assembly does not exist, its settings are malformed, or a service cannot run.</exception>
    public TestAssembly(
        string path, PrivateRuntime runtime, CancellationToken cancellation, RunSettings? settings = null,
        params IReadOnlyList<string> compose)
        : this(path, runtime, settings, compose, variableFiles: [], application: null, cancellation)
    {
    }

    /// <summary>With <paramref name="application"/>, the assembly is that of a web project. See <see cref="With"/>.</summary>
    public TestAssembly(
        string path,
        PrivateRuntime runtime,
        RunSettings? settings,
        IReadOnlyList<string> compose,
        IReadOnlyList<string> variableFiles,
        ApplicationServices? application,
        CancellationToken cancellation)
    {
        Path = System.IO.Path.GetFullPath(path);
        _settings = settings ?? new RunSettings(null, []);
        HostedService tests = _settings.ApplyTo(TestPlan.ServiceOf(Path));
        tests = application is null ? tests : tests with { Program = tests.Program with { WorkingFolder = application.Folder } };
        var images = new ImageFinder(Environment.GetEnvironmentVariable, Console.Error.WriteLine, cancellation);
        HostedSystem system = compose.Count == 0
            ? new([tests], tests.Name)
            : SystemReader.Read(compose, Environment.GetEnvironmentVariable, tests, ReadAppHost, images, application, variableFiles);

        // Generated requests must not leave the simulation, so nothing is allowed to, whatever a Compose file says.
        TestPlan plan = TestPlan.Of(application is null ? system : system with { AllowedCalls = [], Scripts = [], RandomFaults = null });
        foreach (string note in plan.System.Notes)
        {
            Console.Error.WriteLine(note);
        }

        // A new process costs as much as hundreds of runs of a test, so the campaign confirms only its findings in one.
        _scenario = new TestRunScenario(plan) { Runtime = runtime, Print = static _ => { }, Warm = WarmPool.Unchecked() };
        _scenario.Prepare(cancellation);

        // The drawn calendar begins when the certificates of the programs are valid.
        Plan = plan with { Calendar = ((TestPlan)_scenario.Plan(new() { Seed = 0, Profile = Profiles.Performance })).Calendar };

        AppModel ReadAppHost(string project) => AppHost.Read(project, application is null ? null : Console.Error.WriteLine, cancellation);
    }

    /// <summary>Opens the tests of a recording, with its services and settings.</summary>
    public TestAssembly(HostedScenario recorded, CancellationToken cancellation)
    {
        Plan = (TestPlan)TestPlan.CaseOf((TestPlan)recorded.Plans[0], new TestRun([], TestRun.QuietSeed)).Plan;
        Path = Plan.WorkloadPath()!;
        _settings = new RunSettings(null, []);
        _scenario = new TestRunScenario(Plan) { Programs = recorded.Programs, Print = static _ => { }, Warm = WarmPool.Unchecked() };
        _scenario.Prepare(cancellation);
    }

    public string Path { get; }

    public IPlannedScenario Scenario => _scenario;

    public TestPlan Plan { get; private set; }

    /// <summary>A listing has only the tests that one of these filters selects, and the run settings too.</summary>
    public IReadOnlyList<string> Filters { get; init; } = [];

    /// <summary>Gives all runs the time zone and the culture of these options, as far as they have them.</summary>
    public TestAssembly In(RunCalendar options)
    {
        RunCalendar own = Plan.Calendar;
        Plan = Plan with { Calendar = own.In(options.TimeZone ?? own.TimeZone, options.Culture ?? own.Culture) };
        return this;
    }

    /// <summary>Lets recordings say how the assembly was built, and which inputs it had.</summary>
    public TestAssembly From(BuiltTests built)
    {
        Plan = Plan with { Source = RecordedBuild.SourceOf(built, Plan), Inputs = InputChecksums.Of(Plan.System) };
        return this;
    }

    /// <summary>Makes these files the tests of a web project.</summary>
    public TestAssembly With(HttpSuite suite)
    {
        Plan = Plan with { Http = suite };
        return this;
    }

    /// <summary>Keeps the results of trials in a folder, and takes those of earlier commands from there if it may reuse them.</summary>
    public void KeepResults(string folder, bool reuses) => _scenario.Results = new ResultCache(folder, new(ReadInputs)) { Reuses = reuses };

    /// <summary>Returns the tests that the <see cref="Filters"/> and the run settings select.</summary>
    public IReadOnlyList<TestMethod> Select(IReadOnlyList<TestMethod> tests) =>
        TestFilter.Apply(_settings.Filters, TestFilter.Apply(Filters, tests));

    public TestRunResult Run(TestRun run, CancellationToken cancellation) =>
        ResultOf(_scenario.Run(new ScenarioRequest { Seed = run.Seed, Abort = cancellation }, PlanOf(run)), cancellation);

    public TestRunResult Replay(TestRun run, Action<string>? print, long? breakAtStep, CancellationToken cancellation)
    {
        var request = new ScenarioRequest { Seed = run.Seed, BreakAtStep = breakAtStep ?? long.MaxValue, Abort = cancellation };
        return ResultOf(_scenario.Run(request, PlanOf(run), warm: null, print ?? _scenario.Print), cancellation);
    }

    public void Dispose() => _scenario.Warm!.Dispose();

    private TestRunResult ResultOf(ScenarioOutcome outcome, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        TestRunResult result = TestResults.Of(outcome.Result)!;
        _listed = result.Found is [] ? _listed : result.Found;
        return result with { Found = Select(result.Found) };
    }

    private CurrentInputs ReadInputs()
    {
        using var own = CallGraph.Beside(Path);
        return new CurrentInputs(Path, own.Modules, _listed.Select(static test => test.Name).ToHashSet(),
            Environment.GetEnvironmentVariables());
    }

    private TestPlan PlanOf(TestRun run) => (TestPlan)TestPlan.CaseOf(Plan, run).Plan;
}
