using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Executes trials on copies of a held request. Its methods block the calling thread of the test process.</summary>
internal sealed class CopyTrials(ObservedProcess process, HeldRequest held, RequestCopies copies)
{
    private const int LeakChecks = 8;

    // A worker may hold a connection for a part of each round.
    private static readonly TimeSpan LeakPause = TimeSpan.FromMilliseconds(1370);

    private readonly StateSetup _states = new(process, held, copies);

    /// <summary>See <see cref="IApplication.Enter"/>.</summary>
    public bool Enter(TrialState? state)
    {
        held.Background.Prepare();
        return state is null || _states.Enter(state);
    }

    /// <summary>Stores each stage in <see cref="HeldRequest.Result"/>, because the process may not survive the next.</summary>
    public void Confirm(ConfirmJob job)
    {
        RequestTrial trial = job.Trial;
        if (trial.Kind is SimultaneousTrial)
        {
            held.Result = new SimultaneousCopies(process, owner => copies.SendAsync(trial, owner, CancellationToken.None)).Execute(trial);
            return;
        }

        if (!Enter(job.Plan.State))
        {
            return;
        }

        held.Result = Execute(trial);
        if (trial is { FurtherRequest: not FurtherRequest.None, EndsWithRead: false })
        {
            held.Result = new FurtherRequests(process, held, copies).AwaitWork(held.Result);
        }
        else if (job.Waits)
        {
            new Convergence(process, held, copies).Await();
        }
    }

    public TrialResult Execute(RequestTrial trial)
    {
        // The controls must know the databases before any further host starts.
        var controls = new ControlHosts(process, held, copies);
        if (held.Plan.Cooldown > TimeSpan.Zero)
        {
            process.Sleep(held.Plan.Cooldown);
        }

        Prepare(trial);
        ArmedFault? fault = held.Arm(trial);
        TrialResult result = trial switch
        {
            { SeeksState: true } => new StateTrial(process, held, copies, trial).Execute(),
            { Kind: Reference } or { IsSwap: true } => ExecuteSequence(trial),
            _ => ExecuteWith(fault, trial),
        };
        copies.Hosts.RemovePeers();

        // A reference has the actors of its pair, but is not judged.
        if (trial is { EndsWithRead: true, Kind: not Reference })
        {
            return new FurtherRequests(process, held, copies).ReadAgain(result, controls);
        }

        if (copies.Hosts.HasFailed)
        {
            return result with { IsInjected = trial.SeeksState };
        }

        bool keepsItsHosts = !trial.StartsHost && !trial.SeeksState && !held.Plan.IsStart;
        return keepsItsHosts && !result.First.IsFatal ? result with { Leak = FindLeak() } : result;
    }

    private void Prepare(RequestTrial trial)
    {
        copies.Execution++;
        _states.Renew();
        if (trial is { UsesReplica: true, Kind: not DelayTrial })
        {
            if (trial.EndsWithRead)
            {
                // No control has shown that a new host keeps the database.
                held.Gaps.Freeze();
            }

            copies.Hosts.AddReplica();
        }
        else
        {
            copies.Hosts.RemoveReplica();
        }

        process.Calls.Begin();
        process.Errors.Clear();
        process.Resources.Mark();
        if (trial.Kind.ReplacesHost && !copies.HasHostStopped)
        {
            // The host remembers its workers at this call. After its stop, its services could no longer list them.
            _ = copies.Hosts.Workers(haveEnded: false);
        }
    }

    private TrialResult ExecuteWith(ArmedFault? fault, RequestTrial trial)
    {
        using var injected = new InjectedTrial(process, held, copies, trial, fault);
        return injected.Execute();
    }

    private TrialResult ExecuteSequence(RequestTrial trial)
    {
        bool isReversed = trial.Kind == Reference.PartnerFirst || trial.IsSwap;
        RequestOutcome first = held.IsScreening && held.Plan is { References: [], IsHandler: false, IsStart: false }
            ? CompleteFirstReference(trial)
            : copies.Complete(trial, isReversed ? CallOwners.Other : CallOwners.Request);
        bool hasSecond = trial.Kind != Reference.Once && Statuses.IsSuccess(first.Status);
        RequestOutcome? second = hasSecond ? copies.Complete(trial, isReversed ? CallOwners.Request : CallOwners.Other) : null;
        return new(trial, first) { Second = second, IsInjected = trial.IsSwap };
    }

    private RequestOutcome CompleteFirstReference(RequestTrial trial)
    {
        using var unawaited = new UnawaitedWork(process, holds: false);
        return copies.Complete(trial, CallOwners.Request) with { HasUnawaitedWork = unawaited.Exists };
    }

    private string? FindLeak()
    {
        for (int check = 0; check < LeakChecks && process.Resources.FindSurplus() is not null; check++)
        {
            process.Sleep(LeakPause);
        }

        return process.Resources.FindSurplus();
    }
}
