using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>Keeps the manual short enough to read. Words are counted as by <c>wc -w</c>.</summary>
public sealed class ManualLengthTests
{
    [Fact]
    public void The_guide_has_at_most_11000_words() => Assert.InRange(WordsIn("docs", "guide"), 1, 11_000);

    [Fact]
    public void The_manual_without_the_decisions_has_at_most_66000_words() =>
        Assert.InRange(WordsIn("docs") - WordsIn("docs", "decisions"), 1, 66_000);

    private static int WordsIn(params string[] folder) => Directory
        .EnumerateFiles(RepositoryFiles.Find(folder), "*.md", SearchOption.AllDirectories)
        .Sum(static page => File.ReadAllText(page).Split().Count(static word => word.Length > 0));
}
