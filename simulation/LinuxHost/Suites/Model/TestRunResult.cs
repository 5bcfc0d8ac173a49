using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Substitution;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>What a <see cref="TestRun"/> has shown.</summary>
internal sealed record TestRunResult : IWorkloadResult
{
    /// <summary>The most serious verdict of the run.</summary>
    public TestVerdict Verdict { get; init; }

    /// <summary>The <see cref="TestMethod.Name"/> of the test that the verdict is about; null if all have passed.</summary>
    public string? Test { get; init; }

    /// <summary>Identifies the failure across seeds and edits: no values, paths or line numbers.</summary>
    public string Signature { get; init; } = string.Empty;

    /// <summary>The failure in the user's terms, with only the user's stack frames. Empty if it has a <see cref="Finding"/>.</summary>
    public string Message { get; init; } = string.Empty;

    /// <summary>The frames of its exception, or of the threads of a race or a hang, in the order of <see cref="Message"/>.</summary>
    public IReadOnlyList<SourceFrame> Frames { get; init; } = [];

    /// <summary>The full name of the type of the exception that has failed the test.</summary>
    public string? ExceptionType { get; init; }

    /// <summary>The number of data rows, or of tests without rows, that have been executed.</summary>
    public int Rows { get; init; }

    /// <summary>The data rows of a single test, in order.</summary>
    public IReadOnlyList<PassedRow> PassedRows { get; init; } = [];

    public ulong Hash { get; init; }

    /// <summary>The step before the failing test begins, at which a debugger should stop.</summary>
    public long Step { get; init; }

    /// <summary>The tests that a listing run has found.</summary>
    public IReadOnlyList<TestMethod> Found { get; init; } = [];

    /// <summary>Whether a fault of the plan or of a script has occurred.</summary>
    public bool HasFaults { get; init; }

    /// <summary>Null unless the run has a <see cref="TestRun.Job"/>.</summary>
    public JobReport? Report { get; init; }

    /// <summary>Null unless the tests are those of an <see cref="HttpSuite"/>.</summary>
    public HttpReport? Http { get; init; }

    /// <summary>Null unless the verdict is <see cref="TestVerdict.Request"/>. The parent process adds it.</summary>
    public RequestFinding? Finding { get; init; }

    /// <summary>Null unless PostgreSQL has stood in for SQL Server.</summary>
    public SubstitutionReport? Substitution { get; init; }

    /// <summary>Whether the failed test might pass with SQL Server. The parent process sets it.</summary>
    public bool MayDependOnSubstitution { get; init; }

    /// <summary>Whether the tests have used SQLite, or a server has run.</summary>
    public bool CallsDatabase { get; init; }

    /// <summary>The names of the tests that have passed, and after which a server was still running.</summary>
    public IReadOnlyList<string> PassedOnSharedServers { get; init; } = [];

    /// <summary>How the servers, resources and libraries of a failed run differ from the real ones.</summary>
    public IReadOnlyList<string> Differences { get; init; } = [];

    /// <summary>The TCP ports that the tests of a quiet run have bound.</summary>
    public IReadOnlyList<int> BoundPorts { get; init; } = [];

    public DatabaseOrigin Databases { get; init; }

    /// <summary>Why a pass of this test may mean nothing; null if it counts. The parent process adds it.</summary>
    public string? Doubt { get; init; }

    public TestUsage Usage { get; init; }

    /// <summary>A hash of the order in which the threads ran. A campaign uses it to see whether seeds still differ.</summary>
    public ulong Behavior { get; init; }

    /// <summary>The static fields that the tests have read, outside class constructors.</summary>
    public IReadOnlyList<string> ReadFields { get; init; } = [];

    /// <summary>The static fields that they have written, or whose objects they have changed.</summary>
    public IReadOnlyList<string> WrittenFields { get; init; } = [];

    public IReadOnlyList<Interruption> Interruptions { get; init; } = [];

    /// <summary>The points of a quiet run at which a stall may lose a race with a timer or the clock, the likeliest first.</summary>
    public IReadOnlyList<long> TimedPoints { get; init; } = [];

    /// <summary>Null unless the run has <see cref="TestRun.ListsPoints"/>.</summary>
    public PreemptionPoints? Preemptible { get; init; }

    /// <summary>The switch points that a quiet run has passed. They measure its cost independently of the machine.</summary>
    public long Accesses { get; init; }

    /// <summary>Whether the verdict is a leak that touches nothing shared, or a race that only publishes an object.</summary>
    public bool IsHarmless { get; init; }

    /// <summary>Whether the verdict is a hang of threads that wait for each other's locks.</summary>
    public bool IsDeadlock { get; init; }

    /// <summary>The details of a leak whose owner has been stopped, or of a stop for which a failed test has waited.</summary>
    public StopVerdict? Stop { get; init; }

    /// <summary>The details of a data race.</summary>
    public RaceWarning? Race { get; init; }

    /// <summary>The other moments at which the objects of a quiet run could be stopped.</summary>
    public IReadOnlyList<StopMoment> StopMoments { get; init; } = [];

    /// <summary>Whether the verdict is about an object and not about its test, so that several tests can show it.</summary>
    public bool IsOfLateWork => Verdict == TestVerdict.Leak || Stop is not null;

    /// <summary>Whether the verdict is at most a warning, whatever its run.</summary>
    public bool IsMereWarning => MayDependOnSubstitution
        || this is { Verdict: TestVerdict.Leak, Stop: not { IsError: true } } or { Verdict: TestVerdict.ServerError };

    /// <summary>What the threads did around the interruptions, with source lines. Empty unless the run is described.</summary>
    public IReadOnlyList<string> Explanation { get; init; } = [];

    /// <summary>What the tests and their threads did, in order. Empty unless the run is described.</summary>
    public IReadOnlyList<ThreadEvent> Timeline { get; init; } = [];

    /// <summary>The files whose secrets are hidden in this result, and must be in its source lines. The driver adds them.</summary>
    public IReadOnlyList<string> SecretFiles { get; init; } = [];

    /// <summary>The trace of a described run. The parent process collects it.</summary>
    public IReadOnlyList<TraceRecord> Events { get; init; } = [];

    /// <summary>Null unless the run has tried a request, and all of its inputs are known.</summary>
    public RunInputs? Inputs { get; init; }

    /// <summary>Whether this is the result of an earlier command with the same inputs. The parent process sets it.</summary>
    public bool IsReused { get; init; }

    /// <summary>Null unless an earlier result was looked for in vain. The parent process sets it.</summary>
    public RerunReason? RerunReason { get; init; }

    /// <summary>The result of the whole run. The parent process adds it.</summary>
    public RunResult? World { get; init; }

    public bool IsFailure => Verdict is not (TestVerdict.Passed or TestVerdict.Skipped or TestVerdict.NotSimulated or TestVerdict.Excused);

    /// <summary>Whether the test's own framework would report a pass.</summary>
    public bool HasPassed =>
        Verdict is TestVerdict.Passed or TestVerdict.Leak or TestVerdict.UnobservedException or TestVerdict.ServerError;

    IWorkloadResult IWorkloadResult.Hide(SecretValues secrets) => new ResultSecrets(secrets).Hide(this);

    /// <summary>Returns the data races of its run, each with the row in which it has occurred.</summary>
    public RaceWarning[] RacesByRow() =>
        [.. from race in World?.Races ?? [] select race with { Row = PassedRows.FirstOrDefault(row => row.End >= race.At)?.Name }];

    /// <summary>Returns this result with a data race as its verdict.</summary>
    public TestRunResult WithRace(RaceWarning race, string test) => this with
    {
        Verdict = TestVerdict.DataRace,
        Test = test,
        Signature = race.Subject,
        Race = race,
        Message = string.Join('\n', race.Lines()),
        Frames = [.. race.First.Frames, .. race.Second.Frames],
        ExceptionType = null,
        Explanation = [],
    };

    /// <summary>A test with a <see cref="Doubt"/> is explored like any other, but is never reported as passed.</summary>
    public TestRunResult AsReported() => HasPassed && Doubt is not null
        ? this with { Verdict = TestVerdict.NotSimulated, Signature = "doubtful pass", Message = Doubt, Stop = null } : this;
}
