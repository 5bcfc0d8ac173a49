using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Guest.Calls;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Executes trials on copies of a held request. Its methods block the calling thread of the test process.</summary>
internal sealed class CopyTrials(RequestRun run, RequestCopies copies)
{
    private const int LeakChecks = 8;

    // A worker may hold a connection for a part of each round.
    private static readonly TimeSpan LeakPause = TimeSpan.FromMilliseconds(1370);

    private readonly StateSetup _states = new(run, copies);

    /// <summary>Returns the result of the plan's trial; null after screening.</summary>
    public TrialResult? ExecutePlan()
    {
        if (run.Plan.Trial is { Kind: SimultaneousTrial })
        {
            new SimultaneousCopies(run, owner => copies.SendAsync(run.Plan.Trial, owner, CancellationToken.None)).Execute();
            return null;
        }

        copies.Background.Prepare();
        if (run.Plan.State is { } state && !_states.Enter(state))
        {
            run.Obstacle = RequestGaps.StateNotReached;
            return null;
        }

        if (run.Plan.Trial is not { } trial)
        {
            new Screening(run, this, copies).Execute();
            return null;
        }

        run.Trials.Add(Execute(trial));

        // The process may not survive the following hour, so the trial has its result before that.
        if (trial is { FurtherRequest: not FurtherRequest.None, EndsWithRead: false })
        {
            run.Trials[^1] = new FurtherRequests(run, copies).AwaitWork(run.Trials[^1]);
        }
        else if (run.Plan.Waits)
        {
            new Convergence(run, copies).Await();
        }

        return run.Trials[^1];
    }

    public TrialResult Execute(RequestTrial trial)
    {
        // The controls must know the databases before any further host starts.
        var controls = new ControlHosts(run, copies);
        Prepare(trial);
        ArmedFault? fault = run.Arm(trial);
        TrialResult result = trial switch
        {
            { IsProbe: true } => new StateProbe(run, copies, trial).Execute(),
            { Kind: Reference } or { IsSwap: true } => ExecuteSequence(trial),
            _ => ExecuteWith(fault, trial),
        };
        copies.Hosts.RemovePeers();

        // A reference has the actors of its pair, but is not judged.
        if (trial is { EndsWithRead: true, Kind: not Reference })
        {
            return new FurtherRequests(run, copies).ReadAgain(result, controls);
        }

        if (copies.Hosts.HasFailed)
        {
            return result with { IsInjected = trial.IsProbe };
        }

        bool keepsItsHosts = !trial.StartsHost && !trial.IsProbe && !run.Plan.IsStart;
        return keepsItsHosts && !result.First.IsFatal ? result with { Leak = FindLeak() } : result;
    }

    private void Prepare(RequestTrial trial)
    {
        copies.Execution++;
        _states.Renew();
        if (trial is { UsesReplica: true, Kind: not DelayTrial })
        {
            // No control has shown that a new host keeps the database.
            run.FrozenGaps ??= trial.EndsWithRead ? [.. run.Rows.Gaps, .. run.Calls.Gaps] : null;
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
    }

    private TrialResult ExecuteWith(ArmedFault? fault, RequestTrial trial)
    {
        using var injected = new InjectedTrial(run, copies, trial, fault);
        return injected.Execute();
    }

    private TrialResult ExecuteSequence(RequestTrial trial)
    {
        bool isReversed = trial.Kind == Reference.PartnerFirst || trial.IsSwap;
        RequestOutcome first = run.References is [] && run.Plan is { Trial: null, IsHandler: false, IsStart: false }
            ? CompleteFirstReference(trial)
            : copies.Complete(trial, isReversed ? CallOwners.Other : CallOwners.Request);
        bool hasSecond = trial.Kind != Reference.Once && Statuses.IsSuccess(first.Status);
        RequestOutcome? second = hasSecond ? copies.Complete(trial, isReversed ? CallOwners.Request : CallOwners.Other) : null;
        return new(trial, first) { Second = second, IsInjected = trial.IsSwap };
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
