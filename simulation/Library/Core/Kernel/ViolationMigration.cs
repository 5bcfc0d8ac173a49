using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Recovers the data of violations that older versions stored as text: in recordings before format 5, in soak state, and in the summaries
/// of other commits. The patterns describe the wording of those versions, and must not follow changes of today's messages.
/// </summary>
internal static partial class ViolationMigration
{
    private static readonly (SectionKind Kind, string Heading, string Indent)[] SectionsFromLast =
    [
        (SectionKind.Output, "The programs printed, at the end:", string.Empty),
        (SectionKind.Details, "Details of the run:", "  "),
        (SectionKind.State, "State at that moment:", "  "),
    ];

    [GeneratedRegex(@"^(?:a continuation of )?task (.+?) (?:\(started at |on )")]
    private static partial Regex TaskPath { get; }

    [GeneratedRegex(@"^.*?(\S+) ended with exit code (-?[0-9]{1,9})")]
    private static partial Regex Exit { get; }

    [GeneratedRegex(@", (?:lambda_method|InvokeStub_)\S*\)$")]
    private static partial Regex GeneratedMethod { get; }

    /// <summary>Returns an equal violation with the data that its message reveals.</summary>
    public static Violation Upgrade(Violation stored)
    {
        Violation violation = WithSections(stored);
        string text = violation.Sections[0].Text;
        bool namesTask = stored.Name is "leak.orphan" or "leak.not-awaited" or "liveness.stop-unheard"
            || stored.Name.StartsWith("unhandled.", StringComparison.Ordinal);
        Match exit = Exit.Match(text);
        return violation.WithException(ExceptionText.TypeIn(text), text) with
        {
            Machine = exit.Success ? exit.Groups[1].Value : null,
            ExitCode = exit.Success ? int.Parse(exit.Groups[2].Value, CultureInfo.InvariantCulture) : null,
            Task = namesTask && TaskPath.Match(text) is { Success: true } task ? task.Groups[1].Value : null,
            Detail = stored.Name == "unhandled.InvariantViolationException"
                && text.Split("InvariantViolationException: ", 2) is [_, var rule] ? ViolationSignature.DetailOfInvariant(rule) : null,
        };
    }

    /// <summary>Returns today's signature for a stored one, which may lack its detail or name a generated method.</summary>
    public static string UpgradeSignature(string stored, string message)
    {
        var violation = new Violation(ViolationClass.Safety, stored, message);
        if (!stored.EndsWith(')'))
        {
            return ViolationSignature.Of(Upgrade(violation));
        }

        return GeneratedMethod.Replace(
            stored, _ => CodeFrame.CulpritOf(Upgrade(violation).Frames) is { } culprit ? $", {culprit.StableName})" : ")");
    }

    private static Violation WithSections(Violation stored)
    {
        string rest = stored.Message;
        List<ViolationSection> sections = [];
        foreach ((SectionKind kind, string heading, string indent) in SectionsFromLast)
        {
            if (rest.Split($"\n{heading}\n{indent}", 2) is [var before, var body]
                && body.Split('\n').Skip(1).All(line => line.StartsWith(indent, StringComparison.Ordinal)))
            {
                sections.Insert(0, new(kind, body.Replace($"\n{indent}", "\n", StringComparison.Ordinal)));
                rest = before;
            }
        }

        return stored with { Sections = [new(SectionKind.Statement, rest), .. sections] };
    }
}
