using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>The output of a command. In the patterns, ^ and $ match at each line. A failed assertion shows the whole output.</summary>
internal sealed record ToolReport(string Text)
{
    public string[] Headlines => Find("^(?:error|warning): .*");

    /// <summary>Each finding with its details, up to the next empty line.</summary>
    public string[] Findings => Find(@"^(?:error|warning): .*(?:\n.+)*");

    public string[] Recordings => [.. Find("(?<=^  reproduce .* repro ).*").Select(static path => path.Trim('\'', '"'))];

    public string[] Find(string pattern) => [.. Regex.Matches(Text, pattern, RegexOptions.Multiline).Select(static match => match.Value)];

    public void Shows(params string[] patterns) =>
        Assert.All(patterns, pattern => Assert.True(Find(pattern).Length > 0, $"nothing matches '{pattern}' in:\n{Text}"));

    public void ShowsExactly(int count, string pattern) =>
        Assert.True(Find(pattern).Length == count, $"'{pattern}' should match {count} times in:\n{Text}");

    public void Lacks(string pattern) => ShowsExactly(0, pattern);

    /// <summary>Compares the headlines, without their conditions, with the sorted lines of a file.</summary>
    public void HasFindingsOf(string file)
    {
        IEnumerable<string> joined = Find("(?<=^  Same column: ).*").Select(static title => $"error: {title}");
        IEnumerable<string> found = Headlines.Concat(joined).Select(static line => line.Split(" if ")[0]).Order(StringComparer.Ordinal);
        Assert.True(File.ReadLines(file).SequenceEqual(found), $"the findings should be:\n{File.ReadAllText(file)}\nbut are:\n{Text}");
    }
}
