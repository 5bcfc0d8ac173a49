using static SimGraph.Properties.Consensus.CoreStepKind;

namespace SimGraph.Properties.Consensus;

/// <summary>The operands of one kind of step. A script with others is refused, because it would not do what it says.</summary>
internal sealed record StepOperands(
    StepOperands.Arity Nodes, StepOperands.Arity Peers = StepOperands.Arity.None, bool HasMessage = false, bool HasNumber = false)
{
    internal enum Arity
    {
        None,
        AtMostOne,
        One,
        AtLeastOne,
        Any,
    }

    public static StepOperands Of(CoreStepKind kind) => kind switch
    {
        Wait or Heal or LeaseRead => new(Arity.None),
        Recover => new(Arity.None, HasNumber: true),
        RecoverPartly => new(Arity.AtMostOne, HasNumber: true),
        Tick or RecoverQuorum => new(Arity.Any, HasNumber: true),
        Moment => new(Arity.Any),
        Partition => new(Arity.AtLeastOne),
        Cut => new(Arity.One, Arity.AtLeastOne),
        CoreStepKind.Timeout or Start or Read or Handover or Resign => new(Arity.One),
        Jitter or Work or Crash or LoseDisk or CutLog or Write or Snapshot => new(Arity.One, HasNumber: true),
        Unreachable or CoreStepKind.Transfer => new(Arity.One, Arity.One),
        Add or Promote or Remove => new(Arity.One, Arity.One, HasNumber: true),
        Deliver or Duplicate or Lose or Shorten or Hold or Release => new(Arity.One, Arity.One, HasMessage: true, HasNumber: true),
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <exception cref="UsageException">The script names a node that the cluster does not have.</exception>
    public static void RequireKnownNodes(ConsensusPlan plan)
    {
        foreach (CoreStep step in plan.Listed ?? [])
        {
            if ((step.Nodes | step.Peers) - NodeSet.Below(plan.NodeCount) is { IsEmpty: false } unknown)
            {
                throw new UsageException($"the step \"{step}\" names {unknown}, but the founders and spares end at n{plan.NodeCount}");
            }
        }
    }

    public bool Allow(CoreStep step) =>
        Fits(step.Nodes, Nodes) && Fits(step.Peers, Peers) && HasMessage == (step.Message != default) && (HasNumber || step.Number == 0);

    /// <summary>The form of the operands, with a space before each.</summary>
    public override string ToString() => FormOf(Nodes)
        + (Peers == Arity.None ? string.Empty : $" >{FormOf(Peers)}")
        + (HasMessage ? " MESSAGE" : string.Empty)
        + (HasNumber ? " [NUMBER]" : string.Empty);

    private static bool Fits(NodeSet nodes, Arity arity) => arity switch
    {
        Arity.None => nodes.IsEmpty,
        Arity.AtMostOne => nodes.Count <= 1,
        Arity.One => nodes.Count == 1,
        Arity.AtLeastOne => !nodes.IsEmpty,
        _ => true,
    };

    private static string FormOf(Arity arity) => arity switch
    {
        Arity.None => string.Empty,
        Arity.AtMostOne => " [NODE]",
        Arity.One => " NODE",
        Arity.AtLeastOne => " NODE...",
        _ => " [NODE...]",
    };
}
