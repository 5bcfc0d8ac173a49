using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed partial class DoubleUse : RequestRule
{
    public override string Name => "double-use";

    public override string Claim => "What is valid once gives a result to only one client.";

    public override string Predicate => "accepts a single-use token twice";

    public override string Repair => "Mark it as used with a conditional UPDATE or DELETE, and continue only if that has changed a row.";

    // A value that is masked, or too long to be guessed.
    [GeneratedRegex(@"= ?(?:'?\*\*\*|'[^' ]{16})")]
    private static partial Regex Secret { get; }

    public override string FamilyOf(Evidence evidence) => "overlap-status";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is not { Difference.IsEmpty: true, IsPair: false, AcceptsTooMany: true })
        {
            return Judgement.Sound;
        }

        // A value that a refusal has too, such as the ID of a trace, grants nothing.
        AnswerReader answers = evidence.Expected.Answers;
        RequestOutcome both = evidence.Trial.First;
        string[] inRefusal =
        [
            .. from pair in answers.Pair(both.Answer, evidence.Expected.Orders[0].Second!.Answer)
               where pair.Second.New?.Length == pair.First.New?.Length
               select pair.First.Path,
        ];
        string[] granted = [.. answers.Pair(both.Answer, both.OtherAnswer).Where(pair =>
            AnswerReader.IsIssued(pair.First) && pair.First.New != pair.Second.New && !inRefusal.Contains(pair.First.Path)
            && Values.NumberOf(pair.First.New) is null && pair.First.New?.Any(char.IsWhiteSpace) == false)
            .Select(static pair => pair.First.Path)];
        if (granted is [])
        {
            return SpendsCredential(evidence) ? Judgement.Error() : Judgement.Sound;
        }

        Hint[] hints = Hints.ForMembers(granted);
        return hints.Length == granted.Length ? Judgement.Error().Because(hints) : Judgement.Error();
    }

    // A request without a user looks up a row by a secret, only marks or deletes it, and changes other data. That row is its permission.
    private static bool SpendsCredential(Evidence evidence)
    {
        RequestOutcome usual = evidence.Expected.Alone;
        ObservedCall? lookup = usual.Calls.FirstOrDefault(static call => call.Owner == CallOwners.Request && TableNames.ReadBy(call).Any());
        if (!usual.IsAnonymous || lookup is null || !Secret.IsMatch(lookup.Text) || evidence.Expected.Plan.IsDeletion)
        {
            return false;
        }

        Effect spent = evidence.Once.Where(part => TableNames.Matches(TableNames.ReadBy(lookup).First(), part.Subject));
        return spent.Parts is [var mark] && IsMark(mark) && evidence.Once.Without(spent).Has(static part => part.IsUpdate);
    }

    private static bool IsMark(EffectPart part) =>
        part is { IsDeletion: true } or { IsTimestamp: true } or { IsUpdate: true, Cells: [{ New: "t" or "f" or "0" or "1" }] }
        || (part.IsUpdate && (bool.TryParse(part.Cells[0].New, out _) || Values.TimeOf(part.Cells[0].New) is not null));
}
