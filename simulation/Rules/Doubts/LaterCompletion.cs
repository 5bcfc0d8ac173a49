using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Doubts;

/// <summary>A worker may do later what is missing now. For example, the relay of an outbox sends a message in its next round.</summary>
internal sealed class LaterCompletion : Doubt
{
    public override string Name => "later-completion";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        // After a restart, the judge waits anyway, and work that is not resumed is lost.
        if (evidence.Fault is not { } fault || evidence.Kind.ReplacesHost)
        {
            return false;
        }

        if (breach.Harm == Harm.Remains)
        {
            return fault.LeavesUnfinishedRow() && LookupCall.ChangesSentAgainByRetry(evidence).IsEmpty;
        }

        if (breach.Harm != Harm.Loss)
        {
            return false;
        }

        if (evidence.IsBackground)
        {
            return LeavesTrace(fault) || !IsMarkedAsDone(evidence, fault.Lost);
        }

        return evidence.Expected.IsBackground(fault.Lost) || IsStoredForRelay(evidence);
    }

    public override string Condition(Breach breach, Evidence evidence) =>
        IsLeftToAnotherProcess(evidence) ? "a process that the test does not run sends the stored message" : "later work completes it";

    public override Experiment? ExperimentFor(Breach breach, Evidence evidence) =>
        IsLeftToAnotherProcess(evidence) ? null : Experiment.Wait;

    // The request has left a row from which a worker could learn of the job.
    private static bool LeavesTrace(FaultEvidence fault) => !fault.Unusual.Plus(fault.HandlerWrites).IsEmpty;

    // A request that cannot publish a message may store it in a table instead.
    private static bool IsStoredForRelay(Evidence evidence) =>
        evidence.FaultedCall?.Protocol.Role == ServerRole.Broker && LeavesTrace(evidence.Fault!);

    private static bool IsLeftToAnotherProcess(Evidence evidence)
    {
        bool hasWorkerOnTables = evidence.Trial.First.Calls.Concat(evidence.Expected.Alone.Calls)
            .Where(static call => call.Owner == CallOwners.Background)
            .Any(call => evidence.Committed.Without(evidence.Once).Tables.Any(table => TableNames.IsRead(table, call)));
        return evidence is { IsBackground: false, Fault.HasFailed: false } && IsStoredForRelay(evidence) && !hasWorkerOnTables;
    }

    // If the rows say that the work is done, nothing will send the call again. The changes of its consumers are then missing too.
    private static bool IsMarkedAsDone(Evidence evidence, Effect lost)
    {
        ObservedCall[] marks =
            [.. evidence.Expected.Alone.Calls.Where(static call => call is { Owner: CallOwners.Background, Writes: true })];
        if (lost.Rows.IsEmpty)
        {
            return marks.Any(static call => call.Protocol.Role is ServerRole.Database or ServerRole.Cache);
        }

        bool lostItsMessage = lost.Where(static part => part.IsMessage).Has(part => part.Subject == evidence.FaultedCall?.Name);
        bool markedAfterwards = evidence.CallsAfterFault.Where(TableNames.WritesTable)
            .Any(call => marks.Any(mark => mark.Name == call.Name));
        return lostItsMessage && markedAfterwards;
    }
}
