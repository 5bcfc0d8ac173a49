using SimGraph.Hosting.Requests.Rules;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>What is wrong with a trial.</summary>
/// <param name="Rule">The rule that it breaks.</param>
/// <param name="IsError">False if the design may be sound.</param>
internal sealed record RequestVerdict(RequestRule Rule, bool IsError)
{
    /// <summary>See <see cref="RequestRule.FamilyOf"/>.</summary>
    public string Name { get; init; } = Rule.Name;

    /// <summary>Equal for the trials that one repair corrects. It contains no values and no line numbers.</summary>
    public string Cause { get; init; } = string.Empty;

    /// <summary>Further causes under which a baseline may list it.</summary>
    public IReadOnlyList<string> OtherCauses { get; init; } = [];

    /// <summary>See <see cref="Judgement.IsMinor"/>.</summary>
    public bool IsMinor { get; init; }

    /// <summary>See <see cref="Judgement.WiderCause"/>.</summary>
    public string? WiderCause { get; init; }

    /// <summary>Equal for routes that fail at the same lines. Unlike a cause, it is valid for only one build.</summary>
    public string? Site { get; init; }

    /// <summary>Whether leases and retries may still change it.</summary>
    public bool NeedsTime { get; init; }

    /// <summary>Whether it becomes an error if that time changes nothing.</summary>
    public bool MayRise { get; init; }

    public string Title { get; init; } = string.Empty;

    /// <summary>The answers and the committed rows, with and without the fault.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>Null unless wrong rows or calls are its reason.</summary>
    public RowTable? Rows { get; init; }

    /// <summary>The tables in which an expected change is missing.</summary>
    public IReadOnlyList<string> IncompleteTables { get; init; } = [];

    /// <summary>The lines that name its rule and its repair.</summary>
    public IReadOnlyList<string> Advice => [$"Rule: {Rule.Name}. {Rule.Claim}", $"Repair: {Rule.Repair}"];

    /// <summary>The tables whose rows are wrong.</summary>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <summary>See <see cref="Judgement.DoubtfulTable"/>.</summary>
    public string? DoubtfulTable { get; init; }

    /// <summary>Returns the cause of a warning about tables that may only record attempts.</summary>
    public static string CauseOf(IEnumerable<string> tables) => $"table {string.Join(", ", tables)}";
}
