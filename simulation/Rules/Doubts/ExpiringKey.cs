using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A key of Redis that expires may hold state that is allowed to be inexact. For example, the sessions of ASP.NET Core have
/// no lock, so the later of two requests overwrites the other by design.
/// </summary>
internal sealed class ExpiringKey : DoubtAboutChanges
{
    public override string Name => "expiring-key";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence) => change.Row?.Life < KeyLife.Permanent;

    // One store of sessions serves many routes.
    public override Breach Refine(Breach breach, Evidence evidence) => breach with { Site = Breach.CauseOf(breach.Difference.Tables) };

    protected override string Condition(Effect excused, Breach breach) =>
        $"the keys {string.Join(", ", excused.Tables)} only hold temporary state that may be inexact";
}
