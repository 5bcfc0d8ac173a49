namespace SimGraph.Hosting.Model.Judging;

/// <summary>What is wrong with a trial.</summary>
/// <param name="Rule">The rule that it breaks.</param>
/// <param name="IsError">False if the design may be sound.</param>
internal sealed record RequestVerdict(RequestRule Rule, bool IsError)
{
    /// <summary>The rule in file names and causes.</summary>
    public string Name => VerdictText.Of(Rule).Name;

    /// <summary>Equal for the trials that one repair corrects. It contains no values and no line numbers.</summary>
    public string Cause { get; init; } = string.Empty;

    public string Title { get; init; } = string.Empty;

    /// <summary>The answers and the committed rows, with and without the fault.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>For a warning, the condition under which the design is sound. The explanation ends with it.</summary>
    public string? Doubt { get; init; }

    public string Repair => VerdictText.Of(Rule).Repair;

    /// <summary>The tables whose rows are wrong.</summary>
    public IReadOnlyList<string> Tables { get; init; } = [];

    public static RequestVerdict Error(RequestRule rule) => new(rule, IsError: true);

    /// <summary>Returns a warning, or an error if there is no doubt.</summary>
    public static RequestVerdict Unless(RequestRule rule, string? doubt) => new(rule, IsError: doubt is null) { Doubt = doubt };
}
