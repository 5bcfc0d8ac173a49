using System.Text.RegularExpressions;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class DemoCommandTests
{
    private const string Heading = "error: SAFETY lock.lost-increment";

    [Fact, Slow]
    public void The_demo_fits_on_one_screen_and_its_command_repeats_the_failure()
    {
        using var folder = new TemporaryFolder();
        CommandRun demo = CommandRun.Of([], "demo", "--artifacts", folder.Path);
        Assert.Equal((0, string.Empty), (demo.ExitCode, demo.Error));
        Assert.InRange(LinesOf(demo.Out).Length, 1, 28);
        Assert.Contains("to 2 operations and 1 pause.", demo.Out, StringComparison.Ordinal);
        Assert.Contains("The repaired service passes 500 seeds", demo.Out, StringComparison.Ordinal);
        Assert.Contains("<canvas ", File.ReadAllText(Path.Join(folder.Path, "demo.html")), StringComparison.Ordinal);

        string recording = Regex.Match(demo.Out, @"  reproduce .* repro ['""]?(.*\.simgraph)").Groups[1].Value;
        CommandRun again = CommandRun.Of([], "repro", recording, "--no-events");
        Assert.Equal(2, again.ExitCode);
        Assert.Equal(ReportIn(demo.Out), ReportIn(again.Out));
        Assert.Contains("every step is as recorded", again.Out, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void The_manual_shows_the_report_of_the_demo()
    {
        static IEnumerable<string> Comparable(string text) => LinesOf(text).SkipWhile(static line => line != Heading)
            .TakeWhile(static line => line is not ("" or "```"))
            .Select(static line => Regex.Replace(line, @" *[0-9]+\.[0-9]{3} s|(?<=^  (reproduce|page)) .*(?=demo\.)|['""]$", string.Empty));

        using var folder = new TemporaryFolder();
        string[] printed = [.. Comparable(CommandRun.Of([], "demo", "--artifacts", folder.Path).Out)];
        Assert.InRange(printed.Length, 10, 14);
        Assert.Equal(printed, Comparable(File.ReadAllText(RepositoryFiles.Find("docs", "reference", "reports.md"))));
    }

    [Fact, Slow]
    public void Other_seeds_find_the_bug_too()
    {
        using var folder = new TemporaryFolder();
        CommandRun demo = CommandRun.Of([], "demo", "--from", "1000", "--artifacts", folder.Path);
        Assert.Equal(0, demo.ExitCode);
        Assert.Matches("Seed 1[0-4][0-9]{2} fails", demo.Out);
        Assert.Contains(Heading, demo.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_that_cannot_be_written_is_refused_before_the_search()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Join(folder.Path, "file");
        File.WriteAllText(file, string.Empty);
        CommandRun demo = CommandRun.Of([], "demo", "--artifacts", file);
        demo.AssertIsUsageError("choose another with --artifacts");
        Assert.Empty(demo.Out);
    }

    [Fact]
    public void A_page_that_cannot_be_written_is_an_error()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(Path.Join(folder.Path, "demo.html"));
        CommandRun.Of([], "demo", "--artifacts", folder.Path).AssertIsUsageError("the page cannot be written");
    }

    [Fact]
    public void Seeds_beyond_the_largest_are_refused() =>
        CommandRun.Of([], "demo", "--from", "18446744073709551615").AssertIsUsageError("beyond the largest seed");

    [Fact]
    public void An_interrupted_demo_claims_no_result()
    {
        using var folder = new TemporaryFolder();
        CommandRun demo = CommandRun.Of([], new CancellationToken(canceled: true), "demo", "--artifacts", folder.Path);
        Assert.Equal((130, "simgraph: interrupted"), (demo.ExitCode, demo.Error.TrimEnd()));
        Assert.Single(LinesOf(demo.Out));
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    private static string[] LinesOf(string text) => text.ReplaceLineEndings("\n").TrimEnd().Split('\n');

    /// <summary>Returns the violation and its story, without the lines that have paths.</summary>
    private static string[] ReportIn(string text) =>
    [
        .. LinesOf(text).SkipWhile(static line => line != Heading)
            .TakeWhile(static line => !line.StartsWith("  reproduce ", StringComparison.Ordinal)),
    ];
}
