using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Observes the time after the trial of a run, in which leases expire and retries become due. It blocks its thread.</summary>
internal sealed class Convergence(ObservedProcess process, HeldRequest held, RequestCopies copies)
{
    private const int PollsMax = 700;
    private const int MinutesMax = 60;

    private static readonly int[] SkippedMinutes = [1, 4, 15, 40, 1];
    private static readonly TimeSpan Day = TimeSpan.FromHours(25);

    // It is complete after each step, because the process may not survive the next.
    private TrialResult Result
    {
        get => held.Result!;
        set => held.Result = value;
    }

    public void Await()
    {
        held.Gaps.Freeze();
        Result = Result with { FrozenClock = copies.Hosts.FindFrozenClock() };
        if (!Array.TrueForAll(SkippedMinutes, minutes => ObserveAfter(() => held.Background.Skip(TimeSpan.FromMinutes(minutes)))))
        {
            return;
        }

        Result = Result with { HasWaited = Result.FrozenClock is null };

        // A worker may look for abandoned work only in every hundredth round, or at night.
        bool hasInterruptedWorker = Result.Trial is { IsBackground: true, UsesReplica: false } or { Kind.ReplacesHost: true };
        if (hasInterruptedWorker && Result.Second is null && ObserveAfter(Poll))
        {
            ObserveAfter(() => held.Background.Skip(Day));
        }
    }

    private void Poll()
    {
        int limit = process.Calls.Count + PollsMax;
        for (int minute = 0, before = -1; minute < MinutesMax && process.Calls.Count > before && process.Calls.Count < limit; minute++)
        {
            before = process.Calls.Count;
            process.Wait(() => process.Calls.Count >= limit, TimeSpan.FromMinutes(1));
        }

        held.Background.AwaitQuiet();
    }

    /// <summary>Returns false if nothing more can be observed.</summary>
    private bool ObserveAfter(Action wait)
    {
        wait();
        RequestOutcome previous = Result.Later is [.., var last] ? last : Result.Second ?? Result.First;
        RequestOutcome now = Result.Second is not null && !Statuses.IsSuccess(previous.Status)
            ? copies.Complete(Result.Trial, CallOwners.Request)
            : held.Observe(previous.Status, previous.Step) with { Answer = previous.Answer, Calls = [] };
        if (now.Status == Statuses.Unauthorized || copies.HasHostStopped || now.HasUnknownRows)
        {
            return false;
        }

        Result = Result with { Later = [.. Result.Later, now] };
        return true;
    }
}
