using System.Runtime.InteropServices;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>
/// Lets runs continue from snapshots, and compares a sample of those copies with ordinary runs, which are the reference. A single
/// difference ends the use of snapshots. Thread-safe.
/// </summary>
internal sealed class SnapshotPolicy
{
    public const string Variable = "SIMGRAPH_SNAPSHOTS";

    private const int ComparisonInterval = 64;

    // A snapshot and one copy cost about as much.
    private static readonly TimeSpan SetupMin = TimeSpan.FromMilliseconds(250);

    private readonly Action<string> _report;
    private readonly bool _comparesAll;
    private bool _isOff;
    private long _copies;

    /// <param name="mode">The value of <see cref="Variable"/>.</param>
    /// <param name="report">Receives notes for the user.</param>
    /// <exception cref="UsageException">The mode is unknown.</exception>
    public SnapshotPolicy(string? mode, Action<string> report)
    {
        if (mode is not (null or "" or "off" or "compare"))
        {
            throw new UsageException($"{Variable} must be off or compare, not '{mode}'");
        }

        (_report, _comparesAll) = (report, mode == "compare");
        _isOff = mode == "off" || RuntimeInformation.ProcessArchitecture != Architecture.X64;
    }

    /// <param name="request">The run.</param>
    /// <param name="execute">Executes a request, and also returns <see cref="RunProcess.Copy"/>.</param>
    public RunResult Run(HostedRequest request, Func<HostedRequest, (RunResult Result, CopyAttempt? Copy)> execute)
    {
        if (Volatile.Read(ref _isOff) || request.Beginning() is null)
        {
            return execute(request).Result;
        }

        request = request with { SnapshotAfter = _comparesAll ? TimeSpan.Zero : SetupMin };
        (RunResult result, CopyAttempt? copy) = execute(request with { AllowsCopy = true });
        if (copy is null || result.Stopped)
        {
            return result;
        }

        if (copy.Failure is { } failure)
        {
            TurnOff($"failed ({failure})");
            return result;
        }

        return NeedsComparison(result) ? Compare(result, execute(request).Result) : result;
    }

    private static string OutlineOf(RunResult run) =>
        $"hash {run.Hash:x16}, {run.Steps} steps, {run.Violation?.Name ?? (run.Workload as TestRunResult)?.Verdict.ToString()}";

    // The hash does not cover a server in memory. Stacks are left out, because they depend on the tier of the compiled code.
    private static string OutcomesOf(RunResult run)
    {
        RequestReport report = (run.Workload as TestRunResult)?.Requests ?? new RequestReport();
        IEnumerable<string> outcomes =
            from result in report.References.Concat(report.Trials)
            from outcome in new[] { result.First, result.Second }.OfType<RequestOutcome>()
            select $"{result.IsInjected} {outcome.Status} {outcome.Calls.Count} {string.Concat(outcome.Rows.Select(RecordCodec.Encode))}";
        return string.Join('\n', outcomes);
    }

    // A damaged copy would most likely show as a crash or a hang of a server.
    private bool NeedsComparison(RunResult copy)
    {
        long number = Interlocked.Increment(ref _copies);
        return _comparesAll || number is 1 or 16 || number % ComparisonInterval == 0 || copy.Violation is not null;
    }

    private RunResult Compare(RunResult copy, RunResult ordinary)
    {
        if (ordinary.Stopped)
        {
            return ordinary;
        }

        if (OutlineOf(copy) != OutlineOf(ordinary))
        {
            TurnOff($"({OutlineOf(copy)}) differs from the ordinary run ({OutlineOf(ordinary)})");
        }
        else if (OutcomesOf(copy) != OutcomesOf(ordinary))
        {
            TurnOff("has other answers or rows than the ordinary run");
        }
        else if (_comparesAll)
        {
            _report($"A run from a snapshot equals the ordinary run ({OutlineOf(copy)}).");
        }

        return ordinary;
    }

    private void TurnOff(string what)
    {
        if (!Interlocked.Exchange(ref _isOff, true))
        {
            _report($"A run from a snapshot {what}, so each run now repeats its set-up. {Variable}=off does that from the start.");
        }
    }
}
