using System.Text.RegularExpressions;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>The README and the help must name the same check and the same systems for each question.</summary>
public sealed class CheckTableTests
{
    [Fact]
    public void The_help_has_the_table_of_the_readme()
    {
        IEnumerable<string> documented = RowsOfReadme()
            .Select(static row => Regex.Replace(row, @"^\| (.+?) \|.*`(?:simgraph )?(.+)`.*\| (.+) \|$", "$3: $2: $1"));
        IEnumerable<string> printed = Regex.Matches(CommandRun.Of([], "--help").Out, @"Checks on ([\w ]*\w).*\n(?:  (.+?)  +(.+)\n)+")
            .SelectMany(static group => group.Groups[2].Captures.Zip(
                group.Groups[3].Captures, (check, question) => $"{group.Groups[1]}: {check}: {question}"));

        Assert.NotEmpty(documented);
        Assert.Equal(documented, printed);
    }

    private static IEnumerable<string> RowsOfReadme() => File.ReadLines(RepositoryFiles.Find("README.md"))
        .SkipWhile(static line => line != "| question | check | runs on |")
        .Skip(2)
        .TakeWhile(static line => line.StartsWith('|'));
}
