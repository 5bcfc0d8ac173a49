using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two concurrent duplicates of a request leave the right data, but their responses contradict it. For example, two requests increment a
/// counter and then read it, so both return invoice number 9 instead of 8 and 9. A violation is a warning.
/// </summary>
internal sealed class ConflictingAnswers : RequestRule
{
    public override string Name => "conflicting-answers";

    public override string Claim => "Overlapping clients get distinct numbers, and the same shared value, as they do in sequence.";

    public override string Predicate => "gives conflicting answers";

    public override string Repair => "Change the value in one statement, and answer with what that statement returns.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new ToleratedAnswer()];

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is not { Difference.IsEmpty: true, IsPair: false, HasRefusal: false })
        {
            return null;
        }

        AnswerReader answers = evidence.Expected.Answers;
        TrialResult sequence = evidence.Expected.Orders[0];
        IEnumerable<string?> conflicts =
            from usual in answers.Pair(sequence.First.Answer, sequence.Second!.Answer)
            join both in answers.Pair(evidence.Trial.First.Answer, evidence.Trial.First.OtherAnswer)
                on usual.First.Path equals both.First.Path
            where IsStored(usual.First, evidence)
            select both.First.New == both.Second.New
                ? FindSharedNumber(usual.First, usual.Second)
                : FindOverwritten(usual.First, usual.Second);
        return conflicts.OfType<string>().FirstOrDefault() is { } conflict ? new(Harm.WrongAnswer) { WrongAnswer = conflict } : null;
    }

    private static bool IsStored(Cell member, Evidence evidence) =>
        evidence.Once.Has(part => part.Cells.Any(cell => cell.Compared == member.Compared));

    // In sequence, the clients get consecutive numbers. Now they have the same one.
    private static string? FindSharedNumber(Cell first, Cell second)
    {
        bool counts = first.Mask == Mask.None && Values.NumberOf(second.New) - Values.NumberOf(first.New) == 1;
        return counts ? $"the same {first.Path} as another client" : null;
    }

    // In sequence, both clients get one generated value, such as the key of a shared link. Now each has its own, and only one is stored.
    private static string? FindOverwritten(Cell first, Cell second) =>
        AnswerReader.IsIssued(first) && first.New == second.New ? $"a {first.Path} that is overwritten" : null;
}
