using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>What one rule says about a trial: it is sound, an error, or a warning with the condition under which it is sound.</summary>
internal sealed record Judgement
{
    private Judgement()
    {
    }

    public static Judgement Sound => new() { IsSound = true };

    public bool IsSound { get; private init; }

    public bool IsError => !IsSound && Condition is null;

    /// <summary>Continues "This is sound if".</summary>
    public string? Condition { get; private init; }

    /// <summary>The changes that are wrong.</summary>
    public Effect Difference { get; private init; } = Effect.None;

    /// <summary>Whether it is a warning that few teams would act on.</summary>
    public bool IsMinor { get; init; }

    public RequestError? Exception { get; init; }

    /// <summary>Identifies a cause that many routes share; null if the cause lies in the route.</summary>
    public string? SharedCause { get; init; }

    /// <summary>A cause whose finding also explains this one.</summary>
    public string? WiderCause { get; init; }

    /// <summary>Begins the title, in place of the route.</summary>
    public string? Subject { get; init; }

    /// <summary>What is wrong, if the effect does not show it.</summary>
    public string? Observation { get; init; }

    /// <summary>The table whose acceptance in the baseline removes the warning.</summary>
    public string? DoubtfulTable { get; private init; }

    public static Judgement Error(Effect? difference = null) => new() { Difference = difference ?? Effect.None };

    public static Judgement Warning(string condition, Effect? difference = null) => Error(difference) with { Condition = condition };

    /// <summary>Lowers an error to a warning if there is a doubt. The first doubt gives the condition.</summary>
    public Judgement Unless(bool isDoubtful, string condition) => IsError && isDoubtful ? this with { Condition = condition } : this;

    /// <summary>Lowers it to one warning for all routes that write the tables of the difference.</summary>
    public Judgement UnlessLog(bool mayBeLog) =>
        mayBeLog ? AboutTables(Difference.Tables, $"{string.Join(", ", Difference.Tables)} only records attempts") : this;

    /// <summary>Lowers it to a warning that quotes the hints.</summary>
    public Judgement Because(IReadOnlyList<Hint> hints)
    {
        string condition = string.Join(" and ", hints.Select(static hint => hint.Meaning))
            + (hints.Any(static hint => hint.IsName) ? ". It is a warning only because of the name" : null);
        return hints.All(static hint => hint.IsTable) ? AboutTables([.. hints.Select(static hint => hint.Subject)], condition)
            : this with { Condition = condition };
    }

    private Judgement AboutTables(string[] tables, string condition) => this with
    {
        Condition = condition,
        SharedCause = RequestVerdict.CauseOf(tables),
        DoubtfulTable = tables is [var only] ? only : null,
    };
}
