using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>Lists the trials that need a new host. That is expensive, so each state that a host can leave gets one.</summary>
/// <param name="reference">An execution without faults.</param>
internal sealed class HostTrialList(RequestOutcome reference)
{
    private readonly ObservedCall[] _later = LaterWork.WritesOf(reference);

    /// <param name="earlier">The results of the trials with one host.</param>
    public List<RequestTrial> List(IReadOnlyList<TrialResult> earlier)
    {
        if (reference is { Rows: [], Effects: [] } || reference.HasUnknownRows || TrialList.LacksGuard(reference))
        {
            return [];
        }

        RequestTrial restart = new(TrialKind.Restart), crash = new(TrialKind.Crash);
        return
        [
            .. from overlap in TrialList.At(reference, CallOwners.Request, new(TrialKind.Overlap), IsAwaitedWrite)
               where !earlier.Any(result => result.Trial == overlap && IsLeftToServers(result))
               select overlap with { HasReplica = true },
            .. OfWorker(new(TrialKind.Delay) { HasReplica = true }, IsWork),
            .. _later is [] ? Array.Empty<RequestTrial>() : [restart, crash],
            .. TrialList.At(reference, CallOwners.Request, restart, call => FollowsCommit(call) || MayOutlastAnswer(call)),
            .. TrialList.At(reference, CallOwners.Request, crash, FollowsCommit),
            .. OfWorker(restart, call => IsWork(call) && !IsInSqliteTransaction(call)),
            .. OfWorker(restart with { HasBacklog = true }, IsWork).Take(1),
            .. OfWorker(crash, call => IsWork(call) && (FollowsCommit(call) || reference.Calls.Any(static one => one.IsDelivery()))),
        ];

        // Without the result of a delay, it is unknown whether the request awaits a call.
        bool MayOutlastAnswer(ObservedCall call) => Changes(call) && !IsInSqliteTransaction(call) && (_later is not []
            || !earlier.Any(one => one is { Trial.Kind: TrialKind.Delay, AnswersEarly: false } && one.Trial.Call == call.Name));

        bool IsAwaitedWrite(ObservedCall call) => call.Writes && !LaterWork.IsLater(call, reference);
    }

    // The transaction of a library does not end with a host.
    private static bool IsInSqliteTransaction(ObservedCall? call) => call?.Protocol == CallProtocol.Sqlite && call.IsInTransaction;

    // If the second copy has come as far during the hold, nothing in memory has kept it back.
    private static bool IsLeftToServers(TrialResult overlap) =>
        overlap.First.Calls.FirstOrDefault(static call => call.Fault is not null) is { } held
        && overlap.First.Calls.Any(call => call.Owner == CallOwners.Other && call.At < held.At + RequestTrial.HoldTime
            && (call.Name == held.Name || (held.IsInTransaction && Changes(call))));

    private static bool Changes(ObservedCall call) =>
        call.Writes || (call.Protocol == CallProtocol.Sqlite && call.Statements.Any(SqlText.BeginsOrEndsTransaction));

    // The later rounds of a poll find no work.
    private IEnumerable<RequestTrial> OfWorker(RequestTrial trial, Predicate<ObservedCall> matches) =>
        TrialList.At(reference, CallOwners.Background, trial, matches)
            .Where(one => one.Occurrence == 0 || reference.Calls.Count(call => call.Name == one.Call) < LaterWork.PollsMin);

    private bool IsWork(ObservedCall call) => (Changes(call) || call.Protocol.Role == ServerRole.Service)
        && _later.Any(write => write.Worker == call.Worker);

    // Between two commits, all moments leave the same state. After the last write, a crash is like a lost answer.
    private bool FollowsCommit(ObservedCall call)
    {
        ObservedCall[] own = [.. reference.Calls.Where(one => one.Owner == call.Owner && Changes(one))];
        int index = Array.FindIndex(own, one => ReferenceEquals(one, call));
        if (index <= 0 || !TrialList.Commits(own[index - 1]))
        {
            return false;
        }

        // Npgsql sends BEGIN together with the first statement.
        ObservedCall? next = own.Skip(index).FirstOrDefault(static one => one.Protocol.HasRows);
        bool isOpen = next is { IsInTransaction: true };
        bool hasBegun = isOpen && own[index - 1].Statements.Aggregate(false, SqlText.IsInTransactionAfter);
        return !hasBegun && !IsInSqliteTransaction(next);
    }
}
