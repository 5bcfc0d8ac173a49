namespace SimGraph.Soak.Results;

/// <summary>A kind of result file, with the option that asks for it.</summary>
internal sealed record ResultFormat(string Option, string Description, Func<SearchResults, string> Write)
{
    public static ResultFormat Markdown { get; } = new(
        "--markdown",
        "Write the findings, and what was not checked, as the summary of a CI job, such as $GITHUB_STEP_SUMMARY.",
        static results => new MarkdownReport(Paths).Write(results));

    public static ResultFormat Sarif { get; } = new(
        "--sarif", "Write the findings with their source lines as SARIF 2.1.0.", static results => new SarifReport(Paths).Write(results));

    public static ResultFormat JUnit { get; } = new("--junit", "Write JUnit XML.", static results => JUnitReport.Write(results.Cases));

    public static ResultFormat Trx { get; } = new(
        "--trx", "Write a TRX file.", static results => TrxReport.Write(results.Cases, results.Elapsed, DateTimeOffset.UtcNow));

    public static IReadOnlyList<ResultFormat> All { get; } = [Markdown, Sarif, JUnit, Trx];

    private static RepositoryPaths Paths => new(Environment.CurrentDirectory);

    public ResultFile FileAt(string path) => new(Option, path, failure => Write(new SearchResults([], TimeSpan.Zero).After(failure)));
}
