// The reference behavior of a seed is its run in a new process. A warm process cannot reset everything, such as thread ids and object hash
// codes. So the failure that a campaign reports for each check, and a sample of all other runs, are repeated in new processes and compared.
// A single difference disables reuse.

using System.Collections.Concurrent;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Reuse;

/// <summary>A pool of processes that each execute many runs of one campaign. It holds at most one process per calling thread.</summary>
/// <param name="report">Called once if reuse is disabled.</param>
internal sealed class WarmPool(Action<string> report) : IDisposable
{
    /// <summary>A few early runs are compared, and later one in this many.</summary>
    private const int ComparisonInterval = 512;

    private readonly ConcurrentQueue<RunProcess> _idle = new();
    private readonly ThreadLocal<RunResult?> _previous = new();
    private readonly ConcurrentDictionary<string, ulong> _firstFailures = new(StringComparer.Ordinal);
    private long _runs;
    private bool _hasDiverged;

    public RunResult Run(HostedRequest request, RunLauncher launcher, Func<RunProcess, HostedRequest, RunResult> run)
    {
        RunResult? previous = _previous.Value;
        RunResult result = Volatile.Read(ref _hasDiverged) ? launcher.RunOnce(request, run) : RunChecked(request, launcher, run);
        _previous.Value = result;
        if (request.AsksForChoices || previous?.Seed != request.Seed || Agree(previous, result))
        {
            return result;
        }

        // The campaign is repeating a seed, and would report the difference as nondeterminism. That is wrong if new processes agree.
        Diverge(result);
        RunResult fresh = launcher.RunOnce(request, run);
        return fresh.Violation is not null ? fresh : Agree(fresh, launcher.RunOnce(request, run)) ? previous : result;
    }

    public void Dispose()
    {
        EndIdleProcesses();
        _previous.Dispose();
    }

    private static bool Agree(RunResult first, RunResult second) =>
        first.Stopped || second.Stopped || (first.Hash == second.Hash && first.Violation?.Name == second.Violation?.Name);

    private RunResult RunChecked(HostedRequest request, RunLauncher launcher, Func<RunProcess, HostedRequest, RunResult> run)
    {
        RunResult warm = RunWarm(request with { IsWarm = true }, launcher, run);
        long number = Interlocked.Increment(ref _runs);
        if (warm.Stopped || (!IsFirstFailure(warm) && number is not (2 or 8 or 32 or 128) && number % ComparisonInterval != 0))
        {
            return warm;
        }

        RunResult fresh = launcher.RunOnce(request, run);
        if (!Agree(warm, fresh))
        {
            Diverge(warm);
        }

        return fresh;
    }

    private bool IsFirstFailure(RunResult run) => run.Violation is { } violation
        && (!_firstFailures.TryGetValue(violation.Name, out ulong known) || run.Seed < known)
        && _firstFailures.AddOrUpdate(violation.Name, run.Seed, (_, first) => Math.Min(first, run.Seed)) == run.Seed;

    private RunResult RunWarm(HostedRequest request, RunLauncher launcher, Func<RunProcess, HostedRequest, RunResult> run)
    {
        RunProcess process = _idle.TryDequeue(out RunProcess? idle) ? idle : launcher.Start(request);
        try
        {
            return run(process, request);
        }
        finally
        {
            if (process.AcceptsMore)
            {
                _idle.Enqueue(process);
            }
            else
            {
                process.Dispose();
            }
        }
    }

    private void Diverge(RunResult warm)
    {
        if (!Interlocked.Exchange(ref _hasDiverged, true))
        {
            report($"Seed {warm.Seed} ran differently in a warm process, so each run now gets a new process. {warm.Violation?.Message}");
        }

        EndIdleProcesses();
    }

    private void EndIdleProcesses()
    {
        while (_idle.TryDequeue(out RunProcess? process))
        {
            process.Dispose();
        }
    }
}
