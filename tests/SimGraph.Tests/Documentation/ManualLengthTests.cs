using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// Keeps each page short enough to read at once. Words are counted as by <c>wc -w</c>. If a page is too long, remove a topic or split the
/// page; do not remove an example or compress sentences.
/// </summary>
public sealed class ManualLengthTests
{
    [Fact]
    public void The_guide_has_at_most_13000_words() => Assert.InRange(PagesIn("docs", "guide").Sum(WordsIn), 1, 13_000);

    [Fact]
    public void A_page_of_the_guide_has_at_most_1800_words() =>
        Assert.All(PagesIn("docs", "guide"), static page => Assert.InRange(WordsIn(page), 1, 1_800));

    [Fact]
    public void Any_other_page_has_at_most_3500_words() =>
        Assert.All(PagesIn("docs"), static page => Assert.InRange(WordsIn(page), 1, 3_500));

    private static string[] PagesIn(params string[] folder) =>
        Directory.GetFiles(RepositoryFiles.Find(folder), "*.md", SearchOption.AllDirectories);

    private static int WordsIn(string page) => File.ReadAllText(page).Split().Count(static word => word.Length > 0);
}
