namespace SimGraph.Hosting.Suites.Driver.Regressions;

/// <summary>The test that shows a finding without the simulator, or the reason why there is none.</summary>
internal sealed record PrintedTest
{
    public const string Package = "SimGraph.Regression";

    /// <summary>Ends each test, since it stays with the code when the instructions are forgotten.</summary>
    public const string Warning = "/* Repeats the request with its real effects. What the package cannot see is not undone: mail, other "
        + "servers, files outside the content root, late work, and some connections outside EF Core. Killing it leaves a trial's rows. */";

    /// <summary>A method with its attributes and its warning, in one line; null if there is an <see cref="Obstacle"/>.</summary>
    public string? Code { get; init; }

    /// <summary>Sentences that say where the method belongs, and what else it needs.</summary>
    public IReadOnlyList<string> Instructions { get; init; } = [];

    /// <summary>The name of the generated <c>.http</c> file that it plays, if any.</summary>
    public string? GeneratedFile { get; init; }

    /// <summary>A clause that follows "because".</summary>
    public string? Obstacle { get; init; }

    public static PrintedTest None(string obstacle) => new() { Obstacle = obstacle };
}
