using System.Net;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A response with a successful status may report a failure in its body. Examples are <c>{"imported": 2}</c> for three items, and status
/// 207 with one result for each item.
/// </summary>
/// <remarks>The client then knows what is missing.</remarks>
internal sealed class ReportedFailure : Doubt
{
    public override string Name => "reported-failure";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm switch
    {
        Harm.Conflict => evidence.Overlap!.IsRightIfUnusualAnswerRefuses,
        Harm.Remains => ReportsEachPart(evidence),
        Harm.Loss => evidence is { IsBackground: false, Answer: not AnswerChange.Usual } && !OnlyShowsStoredAmounts(evidence),
        Harm.IgnoredCall or Harm.StaleEntry => evidence.Answer >= AnswerChange.OtherText,
        _ => false,
    };

    public override string Condition(Breach breach, Evidence evidence) => breach.Harm switch
    {
        Harm.Conflict => "the other answer reports a refusal",
        Harm.Remains => "the client repeats only the parts that the answer reports as failed",
        _ => "the answer reports the failure",
    };

    private static Cell[] NewsInAnswer(Evidence evidence) => evidence.Expected.Answers.NewsIn(evidence.Trial.First.Answer);

    private static bool ReportsEachPart(Evidence evidence)
    {
        if ((HttpStatusCode)evidence.Trial.First.Status is HttpStatusCode.Created or HttpStatusCode.MultiStatus)
        {
            return true;
        }

        return evidence.Answer == AnswerChange.OtherText && NewsInAnswer(evidence).Any(static cell => cell.IsInList);
    }

    // {"stock": 50} instead of 49 is merely the unchanged row. It tells the client of no failure.
    private static bool OnlyShowsStoredAmounts(Evidence evidence)
    {
        Effect lostAmounts = evidence.Fault!.Lost.Where(static part => part.Growth is not null);
        decimal?[] unchanged = [.. lostAmounts.Parts.Select(static part => Values.NumberOf(part.Cells[0].Old))];
        Cell[] news = NewsInAnswer(evidence);
        return news is not [] && news.All(cell => !Values.MayBeLabel(cell.New) && unchanged.Contains(Values.NumberOf(cell.New)));
    }
}
