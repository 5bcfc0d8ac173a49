using System.Globalization;
using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Rules;
using SimGraph.Simulation.Reports;

namespace SimGraph.Rules.Stops.Judging;

/// <summary>A breach of a rule with its rank: an error, or a warning with the doubt that has lowered it.</summary>
internal sealed record StopRuling(StopEvidence Stop, StopRule Rule, StopBreach Breach, StopDoubt? Doubt)
{
    public bool IsError => Doubt is null;

    /// <summary>What it rests on, if it is an error.</summary>
    public ErrorBasis Basis => Stop.Outcome is StopOutcome.Hangs or StopOutcome.HangsInOverlap
        ? ErrorBasis.Witnessed("The stop never ends.")
        : ErrorBasis.Assumed(Rule.Assumption ?? Rule.Claim);

    /// <summary>Whether a report only counts it.</summary>
    public bool IsMinor => Doubt?.IsMinor(Stop, Breach.Work) == true;

    /// <summary>Errors sort first, and minor warnings last.</summary>
    public (bool, bool) Order => (!IsError, IsMinor);

    public string Title => Breach.Title;

    /// <summary>The sentence about the doubt; null for an error.</summary>
    public string? Condition => Doubt is null ? null : $"This is sound if {Doubt.Condition(Stop)} (doubt {Doubt.Name}).";

    /// <summary>What the owner and its work have done, in order.</summary>
    public StopStep[] Steps()
    {
        IReadOnlyList<StopStep> ofWork = Breach.Work?.Steps ?? [];
        IEnumerable<StopStep> all = ofWork.Take(1).Concat(Stop.Steps).Concat(ofWork.Skip(1));
        return [.. all.OrderBy(static step => step.At)];
    }

    /// <summary>The lines below the title: the steps as a table, the doubt, and the repair.</summary>
    public string Story()
    {
        StopStep[] steps = Steps();
        int width = steps.Select(static step => step.Place is null ? 0 : step.Text.Length).DefaultIfEmpty().Max();
        IEnumerable<string> table = steps.Select(step => string.Create(
            CultureInfo.InvariantCulture,
            $"{(step.At - steps[0].At).TotalSeconds,7:0.000} s  {step.Text.PadRight(width)}  {step.Place}").TrimEnd());
        return string.Join('\n', table.Concat(Advice()));
    }

    /// <summary>The doubt, the rule and the repair, in the form that the findings of requests have.</summary>
    public IEnumerable<string> Advice() =>
        new[] { Condition, $"Rule: {Rule.Name}. {Rule.Claim}", $"Repair: {Breach.Repair}" }.OfType<string>();
}
