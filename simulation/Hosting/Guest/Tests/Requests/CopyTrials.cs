using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>Executes trials on copies of a held request. Its methods block the calling thread of the test process.</summary>
internal sealed class CopyTrials(RequestRun run, RequestCopies copies)
{
    private const int LeakChecks = 8;

    // A worker may hold a connection for a part of each round.
    private static readonly TimeSpan LeakPause = TimeSpan.FromMilliseconds(1370);

    /// <summary>Returns the result of the plan's trial; null after screening.</summary>
    public TrialResult? ExecutePlan()
    {
        run.Session.Branch();
        if (run.Plan.Trial is { Kind: SimultaneousTrial })
        {
            new SimultaneousCopies(run, owner => copies.SendAsync(run.Plan.Trial, owner, CancellationToken.None)).Execute();
            return null;
        }

        copies.Background.Prepare();
        if (run.Plan.Trial is not { } trial)
        {
            new Screening(run, this, copies).Execute();
            return null;
        }

        run.Trials.Add(trial.Kind is CachedReadTrial ? new CacheTrial(run, copies, trial).Execute() : Execute(trial));
        if (run.Plan.Waits)
        {
            new Convergence(run, copies).Await();
        }

        return run.Trials[^1];
    }

    public TrialResult Execute(RequestTrial trial)
    {
        if (trial.Kind is HeldCallTrial { StartsWithReplica: true })
        {
            copies.Hosts.AddReplica();
        }
        else
        {
            copies.Hosts.RemoveReplica();
        }

        run.Calls.Begin();
        run.Errors.Clear();
        run.Resources.Mark();
        bool mayEndWorker = trial.IsBackground || trial.Kind.ReplacesHost;
        string[] workers = mayEndWorker && !copies.HasHostStopped ? copies.Hosts.Workers(haveEnded: false) : [];
        TrialResult result = run.Arm(trial) is { } fault ? ExecuteWith(fault, trial) : ExecuteReference(trial);
        if (copies.Hosts.HasFailed)
        {
            return result with { IsInjected = false };
        }

        if (trial.Kind.StartsHost || result.First.IsFatal)
        {
            return result;
        }

        return result with { Leak = FindLeak(), EndedWorker = Ended(workers, result) };
    }

    private TrialResult ExecuteWith(ArmedFault fault, RequestTrial trial)
    {
        using var injected = new InjectedTrial(run, copies, trial, fault);
        return injected.Execute();
    }

    private TrialResult ExecuteReference(RequestTrial trial)
    {
        bool isReversed = trial.Kind == Reference.PartnerFirst;
        RequestOutcome first = copies.Complete(trial, isReversed ? CallOwners.Other : CallOwners.Request);
        bool hasSecond = trial.Kind != Reference.Once && Statuses.IsSuccess(first.Status);
        return new(trial, first) { Second = hasSecond ? copies.Complete(trial, isReversed ? CallOwners.Request : CallOwners.Other) : null };
    }

    private string? FindLeak()
    {
        for (int check = 0; check < LeakChecks && run.Resources.FindSurplus() is not null; check++)
        {
            run.Sleep(LeakPause);
        }

        return run.Resources.FindSurplus();
    }

    // Another worker may have a single job, and end by itself.
    private string? Ended(string[] workers, TrialResult result)
    {
        IReadOnlyList<SourceFrame> stack = result.First.FaultedCall?.Stack ?? [];
        string[] ended = workers is [] ? [] : Array.FindAll(copies.Hosts.Workers(haveEnded: true), worker => workers.Contains(worker));
        return Array.Find(ended, worker => stack.Any(frame => frame.Method.Contains(worker, StringComparison.Ordinal)));
    }
}
