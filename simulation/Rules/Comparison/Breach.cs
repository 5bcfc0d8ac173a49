using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Comparison;

/// <summary>What a rule has found in a trial. It has no severity yet: it is an error unless a doubt applies to it.</summary>
/// <param name="Harm">What kind of thing is wrong.</param>
/// <param name="Difference">The changes that are wrong or missing; empty if the data is not the problem.</param>
internal sealed record Breach(Harm Harm, Effect Difference)
{
    public Breach()
        : this(Harm.Defect)
    {
    }

    public Breach(Harm harm)
        : this(harm, Effect.None)
    {
    }

    /// <summary>For <see cref="Harm.WrongAnswer"/>: what a client gets, such as "404 for something that exists".</summary>
    public string? WrongAnswer { get; init; }

    /// <summary>Whether few teams would act on it, provided that a doubt applies.</summary>
    public bool IsMinor { get; init; }

    /// <summary>The exception that the finding shows.</summary>
    public RequestError? Exception { get; init; }

    /// <summary>Begins the title, in place of the route.</summary>
    public string? Subject { get; init; }

    /// <summary>Replaces the whole title, if another judge has written it.</summary>
    public string? Title { get; init; }

    /// <summary>Whether the title names the second request of an overlap first, because that one has failed.</summary>
    public bool BlamesPartner { get; init; }

    /// <summary>A sentence that says what is wrong, if the effect does not show it.</summary>
    public string? Observation { get; init; }

    /// <summary>Replaces the repair of the rule, if that does not fit.</summary>
    public string? Repair { get; init; }

    /// <summary>Identifies a cause that many routes share, such as one worker; null if the cause lies in the route.</summary>
    public string? SharedCause { get; init; }

    /// <summary>A further cause under which a baseline may list it.</summary>
    public string? OtherCause { get; init; }

    /// <summary>A cause whose finding also explains this one.</summary>
    public string? WiderCause { get; init; }

    /// <summary>Joins the findings of several routes in a report, while each keeps its own cause; null to decide by source lines.</summary>
    public string? Site { get; init; }

    /// <summary>The table that a baseline can leave out of the comparison in order to accept the finding.</summary>
    public string? AcceptableTable { get; init; }

    /// <summary>Returns the cause of a warning about tables that may only be logs.</summary>
    public static string CauseOf(IEnumerable<string> tables) => $"table {string.Join(", ", tables)}";
}
