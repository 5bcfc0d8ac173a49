using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>The row that a violation names first, as in "job 3 has not run", if the statements of the run have such a column.</summary>
internal sealed partial class FailingRow
{
    private readonly string _stem;
    private readonly string _key;

    private FailingRow(string term, StoryCall lastWrite) => (_stem, _key, LastWrite) = (term.Split(' ')[0], term.Split(' ')[1], lastWrite);

    /// <summary>The last statement that has changed the row, or one that refers to it.</summary>
    public StoryCall LastWrite { get; }

    /// <param name="terms">The pairs of a stem and a number in the violation, such as <c>JOB 3</c>.</param>
    /// <param name="exchanges">The requests of the run.</param>
    public static FailingRow? Find(IEnumerable<string> terms, IEnumerable<StoryCall> exchanges) => terms.FirstOrDefault() is { } term
        && exchanges.LastOrDefault(one => one is { Request.IsSql: true, IsWrite: true, Answer.IsError: false }
            && !RequestData.ChangesNothing(one) && Names(one, term)) is { } write ? new FailingRow(term, write) : null;

    /// <summary>Removes the conditions and assignments in which the row's key is the value of an unrelated column.</summary>
    public string WithoutCoincidences(string statement) => ValueOfColumn().Replace(statement, match =>
        match.Groups["value"].Value == _key && !match.Value.StartsWith(_stem, StringComparison.OrdinalIgnoreCase) ? " " : match.Value);

    // A column "id" has the name of its table.
    private static bool Names(StoryCall write, string term) => ViolationTerms
        .TokensOf(KeyColumn().Replace($"{write.Asked}\n{write.Answer!.Detail}", write.Names.ElementAtOrDefault(0) ?? "id")).Contains(term);

    [GeneratedRegex(@"\bid\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex KeyColumn();

    [GeneratedRegex(@"\b\w+(?<!id|key|number) ?[<>=]+ ?'?(?<value>\w+)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex ValueOfColumn();
}
