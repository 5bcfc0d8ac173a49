using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The test may have replaced the part that prevents the failure in production. Examples are a message bus in memory, a frozen clock under
/// which no lease expires, and a SQLite connection that the test keeps open.
/// </summary>
internal sealed class TestDouble : Doubt
{
    public override string Name => "test-double";

    public override bool AppliesTo(Breach breach, Evidence evidence) => FindCondition(breach, evidence) is not null;

    public override string Condition(Breach breach, Evidence evidence) => FindCondition(breach, evidence)!;

    private static string? FindCondition(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.ConstantLeak && evidence.FaultedCall?.Protocol == CallProtocol.Sqlite)
        {
            return "only the test leaves it open";
        }

        if (breach.Harm != Harm.Loss || !evidence.Kind.ReplacesHost)
        {
            return null;
        }

        // Without a stored row, there is nothing that time could resume.
        if (evidence.Trial.FrozenClock is { } clock && !evidence.Committed.Rows.IsEmpty)
        {
            return $"the work is resumed when {clock}, which the test has frozen, advances";
        }

        return FindQueueInMemory(evidence.Expected.Alone) is { } queue ? $"{queue} stores the work durably outside of tests" : null;
    }

    // The package or the faked interface that hands the work to the worker, unless a real broker does.
    private static string? FindQueueInMemory(RequestOutcome usual) =>
        usual.Calls.Any(static call => call.IsDelivery()) ? null : LaterWork.WritesOf(usual).FirstOrDefault()?.Dispatcher ?? usual.Fake;
}
