using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;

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
        if (trial.FurtherRequest != FurtherRequest.None)
        {
            run.Trials[^1] = new FurtherRequests(run, copies).Complete(run.Trials[^1]);
        }
        else if (run.Plan.Waits)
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
        if (trial.Kind.ReplacesHost && !copies.HasHostStopped)
        {
            // The host remembers its workers at this call. After its stop, its services could no longer list them.
            _ = copies.Hosts.Workers(haveEnded: false);
        }

        TrialResult result = run.Arm(trial) is { } fault ? ExecuteWith(fault, trial) : ExecuteReference(trial);
        if (copies.Hosts.HasFailed)
        {
            return result with { IsInjected = false };
        }

        if (trial.Kind.StartsHost || result.First.IsFatal)
        {
            return result;
        }

        return result with { Leak = FindLeak() };
    }

    private TrialResult ExecuteWith(ArmedFault fault, RequestTrial trial)
    {
        using var injected = new InjectedTrial(run, copies, trial, fault);
        return injected.Execute();
    }

    private TrialResult ExecuteReference(RequestTrial trial)
    {
        bool isReversed = trial.Kind == Reference.PartnerFirst;
        RequestOutcome first = run.References is [] && run.Plan is { Trial: null, IsHandler: false }
            ? CompleteFirstReference(trial)
            : copies.Complete(trial, isReversed ? CallOwners.Other : CallOwners.Request);
        bool hasSecond = trial.Kind != Reference.Once && Statuses.IsSuccess(first.Status);
        return new(trial, first) { Second = hasSecond ? copies.Complete(trial, isReversed ? CallOwners.Request : CallOwners.Other) : null };
    }

    private RequestOutcome CompleteFirstReference(RequestTrial trial)
    {
        using var unawaited = new UnawaitedWork(run, holds: false);
        return copies.Complete(trial, CallOwners.Request) with { HasUnawaitedWork = unawaited.Exists };
    }

    private string? FindLeak()
    {
        for (int check = 0; check < LeakChecks && run.Resources.FindSurplus() is not null; check++)
        {
            run.Sleep(LeakPause);
        }

        return run.Resources.FindSurplus();
    }
}
