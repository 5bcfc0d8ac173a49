using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// A part of a page in docs that is generated from the code. Two HTML comments enclose it, and the rest of the page is written by hand.
/// With SIMGRAPH_UPDATE_DOCS=1, a check rewrites its region.
/// </summary>
internal static partial class GeneratedRegion
{
    private const string Update = "SIMGRAPH_UPDATE_DOCS";
    private const string End = "<!-- end of generated text -->";
    private const int WidthMax = 139;

    public static void Check(string page, string name, IEnumerable<string> lines)
    {
        string path = RepositoryFiles.Find(["docs", .. page.Split('/')]);
        string actual = File.ReadAllText(path).ReplaceLineEndings("\n");
        string start = $"<!-- generated: {name} -->";
        string[] parts = actual.Split(start);
        Assert.True(parts.Length == 2 && parts[1].Contains(End, StringComparison.Ordinal), $"{page} needs one {start}, and then {End}.");

        string expected = $"{parts[0]}{start}\n\n{string.Join('\n', lines).TrimEnd()}\n\n{End}{parts[1].Split(End, 2)[1]}";
        if (Environment.GetEnvironmentVariable(Update) == "1")
        {
            File.WriteAllText(path, expected);
            return;
        }

        Assert.True(expected == actual, $"The {name} in docs/{page} differ from the code. Run this test with {Update}=1.");
    }

    /// <summary>Turns each path such as <c>docs/coyote.md</c> into a link from docs/reference.</summary>
    public static string WithLinks(string text) => PagePath().Replace(text, "[$1](../$1)");

    /// <summary>
    /// Turns each occurrence of a term into a link. The texts in the code have no links, because an editor that shows them could not
    /// follow one.
    /// </summary>
    public static IEnumerable<string> WithLinks(IEnumerable<string> lines, params (string Term, string Target)[] links)
    {
        string text = string.Join('\n', lines);
        Assert.All(links, link => Assert.Contains(link.Term, text, StringComparison.Ordinal));

        // In one pass, because a target may contain another term.
        string terms = string.Join('|', links.Select(static link => Regex.Escape(link.Term)));
        return Regex.Replace(text, terms, term => $"[{term}]({links.First(link => link.Term == term.Value).Target})").Split('\n');
    }

    /// <summary>Wraps the text as an item of a list. Inline code stays on one line.</summary>
    public static IEnumerable<string> ListItem(string text)
    {
        string line = "-";
        foreach (string word in Word().Matches(text).Select(static match => match.Value))
        {
            if (line.Length + 1 + word.Length > WidthMax)
            {
                yield return line;
                line = " ";
            }

            line = $"{line} {word}";
        }

        yield return line;
    }

    [GeneratedRegex(@"docs/([a-z/-]+\.md)")]
    private static partial Regex PagePath();

    [GeneratedRegex(@"(?:`[^`]*`|\S)+")]
    private static partial Regex Word();
}
