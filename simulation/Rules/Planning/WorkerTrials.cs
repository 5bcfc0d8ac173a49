using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

/// <summary>Selects the trials in which a worker or a consumer of the same host is one of the actors.</summary>
internal static class WorkerTrials
{
    public static IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        RequestOutcome usual = selection.Usual;
        if (!usual.HasEffect || usual.LacksGuard)
        {
            return [];
        }

        // The rules need this fault-free execution in order to know what the worker does with two waiting jobs.
        RequestTrial[] controls =
            [.. selection.Plan.References.Select(static one => one.Trial).Where(static one => one.Kind is BacklogDelayTrial)];
        IEnumerable<RequestTrial> duringWork =
            from control in controls
            from trial in selection.AtStepsOfWorkers(new OverlapTrial())
            select trial with { Partner = control.Partner };

        // A poll may see the later of two requests first, or half of one. A timer may also begin a round before the last one has ended.
        ObservedCall[] visible =
            [.. usual.CallsOf(CallOwners.Request).SkipWhile(call => !IsPolled(call, usual)).Where(selection.IsAwaited)];
        IEnumerable<RequestTrial> overtaken =
            from control in controls
            where selection.Plan.RoleOf(control.Partner) is null or PartnerRole.FreshCopy
            from trial in selection.AtCalls(new OverlapTrial(), call => visible.Contains(call) && Transactions.Commits(call))
            select trial with { Partner = control.Partner };
        IEnumerable<RequestTrial> duringPoll = overtaken
            .Concat(selection.AtCalls(new DelayTrial(), call =>
                visible.Skip(1).Contains(call) && Transactions.FollowsCommit(call, usual.Calls)))
            .Concat(usual.Polls is [] ? [] : selection.AtStepsOfWorkers(new DelayTrial()));
        return duringWork.Concat(duringPoll.Select(static trial => trial with { Hold = LongHold.Period }));
    }

    /// <summary>Returns the control in which the request's worker is held at its first call; null if it has no worker.</summary>
    public static RequestTrial? BacklogOf(RequestOutcome usual)
    {
        var selection = new TrialSelection(usual);
        ObservedCall[] writes = [.. selection.LaterWrites.Where(static write => write.Owner == CallOwners.Background)];
        return selection.AtBackgroundCalls(new BacklogDelayTrial(), call => writes.Any(write => write.Worker == call.Worker))
            .FirstOrDefault();
    }

    private static bool IsPolled(ObservedCall write, RequestOutcome usual) => usual.CallsOf(CallOwners.Background)
        .Where(call => usual.Polls.Contains(call.Name)).DistinctBy(static call => call.Name)
        .Any(poll => TableNames.WrittenBy(write).Any(table => TableNames.IsRead(table, poll) || TableNames.IsWritten(table, poll)));
}
