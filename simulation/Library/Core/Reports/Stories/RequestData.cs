using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Determines from the text of a request which data it uses.</summary>
internal static partial class RequestData
{
    /// <summary>Returns the tables of a statement, and the words in the path or key of any other request.</summary>
    public static IEnumerable<string> NamesOf(StoryCall request) => request.Request.IsSql
        ? Table().Matches(request.Asked).Select(static match => match.Groups["name"].Value)
        : Word().Matches(request.Asked.Split(' ') is [_, [not '{', ..] target, ..] ? target : request.Asked)
            .Select(static match => match.Value);

    /// <summary>Returns a table or another name that two requests to the same machine share, if there is one.</summary>
    public static string? SharedName(StoryCall one, StoryCall other) => one.Request.To != other.Request.To ? null
        : one.Names.Intersect(other.Names, StringComparer.OrdinalIgnoreCase).FirstOrDefault();

    public static bool DefinesSchema(StoryCall request) => request.Request.IsSql && Definition().IsMatch(request.Asked);

    /// <summary>Whether the answer says that a conditional write has found nothing to change.</summary>
    public static bool ChangesNothing(StoryCall write) => write.Answer?.Text is "UPDATE 0" or "DELETE 0" or "INSERT 0" or "nil";

    [GeneratedRegex(
        @"\b(?:FROM|JOIN|INTO|(?<!(?:FOR|DO|KEY) )UPDATE|TABLE|(?:LOCK|TRUNCATE)(?! TABLE)|INDEX [\w ]*?ON) "
            + @"(?:IF (?:NOT )?EXISTS )?(?:ONLY )?(?:\w+\.)?(?<name>\w+)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Table();

    [GeneratedRegex(@"\p{L}+")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(CREATE|ALTER|DROP|DO|COMMENT|GRANT)\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Definition();
}
