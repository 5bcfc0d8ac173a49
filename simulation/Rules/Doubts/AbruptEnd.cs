using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A team may accept that the end of a process cuts work off. For example, a crash skips the catch block that would undo a write. It is an
/// error only if every later retry then fails.
/// </summary>
internal sealed class AbruptEnd : Doubt
{
    public override string Name => "abrupt-end";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Interruption)
        {
            return true;
        }

        bool hasInterruptedRequest = evidence.Trial is { Trial.Kind.KillsHost: true, Second: not null };
        return hasInterruptedRequest && !breach.Difference.IsEmpty && !evidence.StaysRefusedAfterCrash;
    }

    public override string Condition(Breach breach, Evidence evidence)
    {
        if (!evidence.Kind.KillsHost)
        {
            return "the process may exit in the middle of that work";
        }

        return breach.Harm == Harm.Interruption ? "a crash may lose this work" : "a crash may leave these changes";
    }
}
