using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A team may accept what the end of a process cuts off. For example, a handler undoes its first write in a catch block. A crash skips that
/// block, and leaves the row. That is an error only if it makes every later retry fail.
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
