// The reference behavior of a seed is its run in a new process. A warm process cannot reset everything, such as native libraries and the
// runtime's intern pool. So the failure that a campaign reports for each check, and a sample of all other runs, are also executed in new
// processes and compared. A single difference disables reuse.
//
// A GC.Collect can also cause such a difference, while only a local variable refers to an object.
//
// Campaigns reuse processes because loading and compiling is nearly all of a short run. For that, assemblies are rewritten to run their
// type and module initializers again, and threads are ended without unwinding. Ids, hash codes and array pools belong to the simulated
// process, so they do not reveal earlier runs. New processes run the original code, which keeps the precompiled framework. Services and
// tests always reset their statics, so that a restart needs no compilation.

using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>A pool of processes that each execute many runs of one campaign.</summary>
/// <param name="report">Called once if reuse is disabled.</param>
/// <param name="coldRuns">The number of runs that get new processes before the first warm process starts.</param>
internal sealed class WarmPool(Action<string> report, int coldRuns = 0) : IDisposable
{
    /// <summary>A few early runs are compared, and later one in this many.</summary>
    private const int ComparisonInterval = 512;

    /// <summary>The first run of a warm process can cost as much as this many runs in new processes.</summary>
    private const int WarmUpRuns = 4;

    private readonly IdleProcesses _idle = new();
    private readonly ConfirmedStacks _stacks = new();
    private readonly ThreadLocal<(HostedRequest? Request, RunResult Result)> _previous = new();
    private readonly ConcurrentQueue<(HostedRequest Request, RunResult Result)> _coldResults = new();
    private readonly ConcurrentDictionary<string, ulong> _firstFailures = new(StringComparer.Ordinal);
    private long _started;
    private long _warmRuns;
    private bool _hasDiverged;

    /// <summary>False if no run is compared, because the caller confirms its findings in new processes.</summary>
    public bool IsChecked { get; private init; } = true;

    public static WarmPool Unchecked() => new(static _ => { }) { IsChecked = false };

    /// <summary>
    /// The pool of a campaign by default, or null if the campaign is too short to gain from one. Its first runs get new processes, so
    /// that a program that fails at once is reported without delay.
    /// </summary>
    public static WarmPool? ForCampaign(Action<string> report, long? seeds, int jobs) =>
        seeds < WarmUpRuns * (jobs + 1L) ? null : new WarmPool(report, coldRuns: 2);

    public RunResult Run(
        HostedRequest request, RunLauncher launcher, Func<RunProcess, HostedRequest, RunResult> run, CancellationToken abort)
    {
        if (!IsChecked)
        {
            return RunWarm(request, launcher, run);
        }

        var context = new Context(launcher, run, abort);
        (HostedRequest? before, RunResult previous) = _previous.Value;
        RunResult result = Volatile.Read(ref _hasDiverged) ? launcher.RunOnce(request, run)
            : Interlocked.Increment(ref _started) <= coldRuns ? RunCold(request, context)
            : RunChecked(request, context);

        // Sweeps and the variants of a failure share their seed, but not their plan.
        _previous.Value = (request, result);
        if (request.AsksForChoices || before?.Seed != request.Seed || Agree(previous, result)
            || RecordCodec.Encode(before) != RecordCodec.Encode(request))
        {
            return result;
        }

        // The campaign is repeating a seed, and would report the difference as nondeterminism. That is wrong if new processes agree.
        Diverge(request, result, context);
        RunResult fresh = launcher.RunOnce(request, run);
        return fresh.Violation is not null ? fresh : Agree(fresh, launcher.RunOnce(request, run)) ? previous : result;
    }

    public void Dispose()
    {
        _idle.EndAll();
        _previous.Dispose();
    }

    private static bool Agree(RunResult first, RunResult second) =>
        first.Stopped || second.Stopped || (first.Hash == second.Hash && first.Violation?.Name == second.Violation?.Name);

    private RunResult RunCold(HostedRequest request, Context context)
    {
        RunResult result = context.Launcher.RunOnce(request, context.Run);
        if (result is { Violation: null, Stopped: false })
        {
            _coldResults.Enqueue((request, result));
        }

        return result;
    }

    private RunResult RunChecked(HostedRequest request, Context context)
    {
        long number = Interlocked.Increment(ref _warmRuns);
        bool isSample = number is 2 or 8 or 32 or 128 || number % ComparisonInterval == 0;

        // Repeating a run of a new process in a warm one is much cheaper than the reverse.
        if (isSample && _coldResults.TryDequeue(out (HostedRequest Request, RunResult Result) cold))
        {
            isSample = false;
            RunResult again = RunWarm(cold.Request, context.Launcher, context.Run);
            if (!Agree(again, cold.Result))
            {
                Diverge(cold.Request, again, context);
                return context.Launcher.RunOnce(request, context.Run);
            }
        }

        RunResult warm = RunWarm(request, context.Launcher, context.Run);
        if ((warm.Stopped || (!IsFirstFailure(warm) && !isSample)) && _stacks.Restore(warm) is { } known)
        {
            return known;
        }

        RunResult fresh = context.Launcher.RunOnce(request, context.Run);
        _stacks.Add(warm, fresh);
        if (!Agree(warm, fresh))
        {
            Diverge(request, warm, context);
        }

        return fresh;
    }

    private bool IsFirstFailure(RunResult run) => run.Violation is { } violation
        && (!_firstFailures.TryGetValue(violation.Name, out ulong known) || run.Seed < known)
        && _firstFailures.AddOrUpdate(violation.Name, run.Seed, (_, first) => Math.Min(first, run.Seed)) == run.Seed;

    private RunResult RunWarm(HostedRequest request, RunLauncher launcher, Func<RunProcess, HostedRequest, RunResult> run)
    {
        string settings = launcher.SettingsOf(request);
        RunProcess process = _idle.Take(settings) ?? launcher.Start(request);
        try
        {
            return run(process, request with { IsWarm = true });
        }
        finally
        {
            _idle.Return(process, settings);
        }
    }

    private void Diverge(HostedRequest request, RunResult warm, Context context)
    {
        if (Interlocked.Exchange(ref _hasDiverged, true))
        {
            return;
        }

        // Choices that the parent supplies cannot be requested again here, and a run without a hash may take as long as the time limit.
        string? difference = request.AsksForChoices || warm.Hash == 0 ? null : FirstDifference.Describe(
            request, (again, run) => RunWarm(again, context.Launcher, run), context.Launcher.RunOnce, context.Abort);
        string?[] lines =
        [
            $"Seed {warm.Seed} ran differently in a warm process, so each run now gets a new process.", difference,
            warm.Violation is { } violation ? $"In the warm process, {violation.Message}" : null,
        ];
        report(string.Join('\n', lines.OfType<string>()));
        _idle.EndAll();
    }

    private sealed record Context(RunLauncher Launcher, Func<RunProcess, HostedRequest, RunResult> Run, CancellationToken Abort);
}
