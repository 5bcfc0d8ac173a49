using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class ConflictingAnswers : RequestRule
{
    public override string Name => "conflicting-answers";

    public override string Claim => "Overlapping clients get distinct numbers, and the same shared value, as they do in sequence.";

    public override string Predicate => "gives conflicting answers";

    public override string Repair => "Change the value in one statement, and answer with what that statement returns.";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is not { Difference.IsEmpty: true, IsPair: false, HasRefusal: false })
        {
            return Judgement.Sound;
        }

        AnswerReader answers = evidence.Expected.Answers;
        TrialResult order = evidence.Expected.Orders[0];
        IEnumerable<string?> conditions =
            from usual in answers.Pair(order.First.Answer, order.Second!.Answer)
            join both in answers.Pair(evidence.Trial.First.Answer, evidence.Trial.First.OtherAnswer)
                on usual.First.Path equals both.First.Path
            where evidence.Once.Has(part => part.Cells.Any(cell => cell.Compared == usual.First.Compared))
            select ConditionOf(usual.First, usual.Second, areEqual: both.First.New == both.Second.New);
        return conditions.OfType<string>().FirstOrDefault() is { } condition ? Judgement.Warning(condition) : Judgement.Sound;
    }

    private static string? ConditionOf(Cell first, Cell second, bool areEqual)
    {
        if (areEqual)
        {
            bool counts = first.Mask == Mask.None && Values.NumberOf(second.New) - Values.NumberOf(first.New) == 1;
            return counts ? $"two clients may get the same {first.Path}" : null;
        }

        return AnswerReader.IsIssued(first) && first.New == second.New ? $"a client may get a {first.Path} that is overwritten" : null;
    }
}
