using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session;

/// <summary>Follows one <see cref="TestRun"/> inside the child process, and builds its result.</summary>
internal sealed class TestSession : IStopHarness, ITestReports
{
    // A verdict explains or outweighs those after it.
    private static readonly TestVerdict[] BySeriousness =
    [
        TestVerdict.NotSimulated, TestVerdict.CollectionRace, TestVerdict.Failed, TestVerdict.Hung, TestVerdict.UnobservedException,
        TestVerdict.ServerError, TestVerdict.Leak, TestVerdict.Passed, TestVerdict.Skipped,
    ];

    private readonly string _runner;
    private readonly List<TestMethod> _running = [];
    private readonly List<TestMethod> _found = [];
    private readonly List<Func<TestRunResult, TestRunResult>> _contributions = [];
    private readonly List<string> _sharing = [];
    private readonly List<string?> _passed = [];
    private readonly List<string?> _failed = [];
    private readonly List<PassedRow> _passedRows = [];
    private TestRunResult? _worst;
    private TestMethod? _latest;
    private int _rows;
    private bool _hasFinished;

    /// <param name="run">The run.</param>
    /// <param name="runner">The path of SimGraph.TestRunner.dll.</param>
    /// <param name="process">The process of the test assembly, before it starts.</param>
    public TestSession(TestRun run, string runner, HostedProcess process)
    {
        (Run, _runner, Process) = (run, runner, process);
        process.Assemblies.Shared = typeof(ITestReports).Assembly;
    }

    /// <summary>Raised on the main thread before any code of the tests, with the assembly of the runner.</summary>
    public event Action<Assembly>? Starting;

    /// <summary>Raised on the thread of a test, after its shared fixtures have been created. Some engines raise it for each row.</summary>
    public event Action<TestMethod>? Began;

    /// <summary>Raised on the thread of a test, before its shared fixtures are disposed.</summary>
    public event Action<TestMethod>? Ended;

    /// <summary>Raised on the main thread, which may wait, after all fixtures have been disposed. Then the process exits.</summary>
    public event Action? Finished;

    public TestRun Run { get; }

    public HostedProcess Process { get; }

    public TestObserver Observer => (TestObserver)Process.Observer!;

    /// <summary>The assembly of the tests; null until the process has started.</summary>
    public Assembly? Assembly { get; private set; }

    /// <summary>Whether a server is running that a further test could use.</summary>
    public Func<bool> HasServers { get; set; } = static () => false;

    /// <summary>Runs the tests in place of a test framework. If it is set, the assembly is the application itself.</summary>
    public Action<Assembly>? Engine { get; set; }

    public bool HasFailed => _worst is { IsFailure: true };

    public bool IsInTest => _running.Count > 0;

    /// <summary>The running test that began last; between tests, the previous one; before them, the first. Null in a listing run.</summary>
    public TestMethod? Current => _running.Count > 0 ? _running[^1] : _latest ?? (Run.Tests.Count > 0 ? Run.Tests[0] : null);

    string IStopHarness.Class => Current!.Class;

    bool IStopHarness.HasMoments => Run.Seed == TestRun.QuietSeed;

    StopMoment? IStopHarness.Moment => Run.Stop;

    bool IStopHarness.IsDescribed => Run.IsDescribed;

    /// <summary>Returns the session of a process that runs tests.</summary>
    public static TestSession Of(HostedProcess process) => ((TestObserver)process.Observer!).Session;

    /// <summary>Records a verdict that has no stack.</summary>
    public void Report(TestVerdict verdict, string signature, string message, string? test = null) =>
        Report(verdict, new TestFailure(signature, message), test);

    /// <summary>Records a verdict. The result has the first of the most serious ones.</summary>
    /// <param name="verdict">The verdict.</param>
    /// <param name="failure">What the result says about it.</param>
    /// <param name="test">The name of the test; null for <see cref="Current"/>.</param>
    public void Report(TestVerdict verdict, TestFailure failure, string? test = null)
    {
        (verdict == TestVerdict.Passed ? _passed : _failed).Add(test ?? Current?.Name);
        if (_worst is null || Array.IndexOf(BySeriousness, verdict) < Array.IndexOf(BySeriousness, _worst.Verdict))
        {
            _worst = new TestRunResult
            {
                Verdict = verdict,
                Test = verdict == TestVerdict.Passed ? null : test ?? Current?.Name,
                Signature = failure.Signature,
                Message = failure.Message,
                Frames = failure.Frames,
                ExceptionType = failure.ExceptionType,
                Step = Process.Machine.World.Scheduler.Steps,
            };
        }
    }

    /// <summary>Adds a function that completes the result. It is called after the world has stopped, outside any hosted process.</summary>
    public void Contribute(Func<TestRunResult, TestRunResult> complete) => _contributions.Add(complete);

    /// <summary>Executes the run on the main thread of the process.</summary>
    public void Execute()
    {
        // Each run creates its service providers again, and ends before compiling their factories would pay.
        AppContext.SetSwitch("Microsoft.Extensions.DependencyInjection.DisableDynamicEngine", isEnabled: true);
        Process.Assemblies.SearchesOwnFolder = true;
        Assembly tests = Assembly = Process.Assemblies.LoadEntry(Process.Statics.Loaded);
        var run = Caller.Unsimulated(() => Process.Assemblies.LoadFromAssemblyPath(_runner)
            .GetType("SimGraph.TestRunner.EntryPoint", throwOnError: true)!.GetMethod("Run")!
            .CreateDelegate<Action<Assembly, TestKey[], bool, ITestReports>>());
        Starting?.Invoke(Caller.Unsimulated(() => run.Method.Module.Assembly));
        TestKey[] methods = [.. Run.Tests.Select(static test => new TestKey(test.Class, test.Method, test.Key))];
        (Engine ?? (_ => run(tests, methods, Run.IsParallel, this)))(tests);
        _hasFinished = true;
        Finished?.Invoke();
    }

    /// <summary>Ends the process without the rest of the tests, which is no failure. It does not return.</summary>
    public void Abandon()
    {
        _hasFinished = true;
        _worst = new TestRunResult();
        Process.Exit(0);
        Process.WaitUntil(static () => false, "its process to end");
    }

    /// <summary>Judges the end of the process. Like a real test host, it does not wait for the threads that tests have left.</summary>
    public void OnExit(HostedExit exit)
    {
        if (exit.Failure is { } failure)
        {
            TestFailure unhandled = Caller.Unsimulated(() => TestFailureText.Of(failure));
            Report(TestVerdict.Failed, unhandled with { Message = $"An unhandled exception ended the process: {unhandled.Message}" });
        }
        else if (!_hasFinished || exit.Code != 0)
        {
            Report(TestVerdict.Failed, HostedChecks.ExitCode, $"The process ended with exit code {exit.Code} during the tests.");
        }
    }

    public TestRunResult Complete(RunResult world)
    {
        if (world.Violation is { } violation)
        {
            var failure = new TestFailure(violation.Name, ViolationText.Of(violation)) { Frames = ViolationText.FramesOf(violation) };
            Report(ViolationText.VerdictOf(violation), failure);
        }
        else if (_worst is null && Run.Tests.Count > 0)
        {
            Report(TestVerdict.NotSimulated, "not-run", "The test framework did not run this test.");
        }

        TestRunResult result = (_worst ?? new TestRunResult()) with
        {
            Rows = _rows,
            PassedRows = Run.Tests is [_] && _rows > 1 ? _passedRows : [],
            Hash = world.Hash,
            Found = [.. _found.OrderBy(static test => test.Name, StringComparer.Ordinal)],
        };
        result = _contributions.Aggregate(result, static (partial, complete) => complete(partial));
        _failed.Add(result.Verdict == TestVerdict.Leak ? null : result.Test);
        return result with { PassedOnSharedServers = [.. _sharing.Intersect(_passed).Except(_failed).OfType<string>()] };
    }

    void ITestReports.Found(TestKey test, string? parallelGroup, bool isOrdered, string? traits) =>
        _found.Add(new(test.Class, test.Method) { Key = test.Key, ParallelGroup = parallelGroup, IsOrdered = isOrdered, Traits = traits });

    void ITestReports.Began(string test)
    {
        if (Find(test) is { } method)
        {
            Begin(method);
        }
    }

    void ITestReports.Ended(string test)
    {
        if (Find(test) is { } method && _running.Contains(method))
        {
            End(method);
        }
    }

    void ITestReports.Passed(string test, string? row)
    {
        _rows++;
        _passedRows.AddRange(row is null ? [] : [new PassedRow(row, Process.Machine.World.Now)]);
        Report(TestVerdict.Passed, string.Empty, string.Empty, test);
    }

    void ITestReports.Skipped(string test, string? reason) => Report(TestVerdict.Skipped, string.Empty, reason ?? string.Empty, test);

    void ITestReports.Failed(string? test, string? exceptionType, string? message, string? stack)
    {
        _rows += test is null ? 0 : 1;
        Report(TestVerdict.Failed, TestFailureText.Of(exceptionType, message, stack), test);
    }

    void ITestReports.Print(string text) => Process.Descriptors.Console(ProcessDescriptors.StandardError)?.WriteLine(text.TrimEnd('\n'));

    void ITestReports.Lacks(string reason) => Observer.Outside.OnRefused(reason);

    void ITestReports.Omits(string resource, string reason, int[] ports) => Observer.Outside.Resources.Add(resource, reason, ports);

    void ITestReports.Awaits(string resource) => Observer.Outside.Resources.OnAwaited(resource);

    void ITestReports.Refuse(string reason) => Report(TestVerdict.NotSimulated, "refused", reason);

    public void Begin(TestMethod test)
    {
        _running.Add(_latest = test);
        Began?.Invoke(test);
    }

    public void End(TestMethod test)
    {
        _running.Remove(test);
        if (HasServers())
        {
            _sharing.Add(test.Name);
        }

        Ended?.Invoke(_latest = test);
    }

    private TestMethod? Find(string name) => Run.Tests.FirstOrDefault(test => test.Name == name);
}
