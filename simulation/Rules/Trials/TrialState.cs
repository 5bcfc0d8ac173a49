using System.Text.Json.Serialization;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

// A state is a recipe, and holds no rows or keys. So a recording can keep it without secrets, and a replay reaches it again.
/// <summary>A state that production has and the test lacks. Null stands for the state that the test has left.</summary>
internal sealed record TrialState(StateKind Kind)
{
    /// <summary>The virtual time from the start of a run to its change of the clocks.</summary>
    public static TimeSpan UntilClockChange => TimeSpan.FromMinutes(10);

    /// <summary>The number of repetitions or of copied rows. The probe for a boundary makes at most so many repetitions.</summary>
    public int Count { get; init; }

    /// <summary>The fresh copy that is repeated, or the other request that follows the first; null for plain copies.</summary>
    public int? Partner { get; init; }

    /// <summary>The place of a number that is multiplied, so that one request stands for several repetitions.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Amount { get; init; }

    /// <summary>The largest factor of that number.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Scale { get; init; }

    /// <summary>The status of the first request beyond a boundary.</summary>
    public int Refusal { get; init; }

    /// <summary>The time since the earlier request.</summary>
    public TimeSpan Time { get; init; }

    /// <summary>Whether the rows of that request remain. They are restored if they would refuse the next one.</summary>
    public bool KeepsRows { get; init; }

    /// <summary>Whether requests arrive during that time, which keep an entry of a cache alive.</summary>
    public bool HasTraffic { get; init; }

    /// <summary>The name of the call with which a host begins to insert its initial rows.</summary>
    public string? Call { get; init; }

    /// <summary>The table in which SimGraph edits or copies a row that the request changes; null if it only sends requests.</summary>
    public string? Table { get; init; }

    /// <summary>The column of that row that is set to <see cref="Value"/>, because its boundary is too far for real requests.</summary>
    public string? Column { get; init; }

    public string? Value { get; init; }

    /// <summary>Whether a request of the test has inserted the row that is copied.</summary>
    public bool IsRowOfRequest { get; init; }

    /// <summary>Whether the application itself might never have these rows.</summary>
    internal bool IsEdited => Table is not null && !IsRowOfRequest;

    internal bool ChangesClocks => Kind is StateKind.ClocksForward or StateKind.ClocksBack;

    /// <summary>Returns the factor of each request that leads to it.</summary>
    internal IEnumerable<int> Factors() => Enumerable.Range(0, Count).Chunk(Math.Max(Scale, 1)).Select(static part => part.Length);

    /// <summary>Returns one of the requests that lead to it; null for the request as it is.</summary>
    /// <param name="original">The request; null unless it is one of HTTP.</param>
    /// <param name="partners">The partners of its plan.</param>
    /// <param name="number">How many precede it.</param>
    /// <param name="factor">How many repetitions it stands for.</param>
    internal RequestMessage? Repetition(RequestMessage? original, IReadOnlyList<RequestMessage> partners, int number, int factor)
    {
        RequestMessage? fresh = partners.ElementAtOrDefault(Partner ?? -1) switch
        {
            { Role: PartnerRole.FreshCopy } copy => RequestValues.WithFresh(original!, copy.Keys, PairMessages.FirstSpareKey + number),
            var other => number == 0 ? null : other,
        };
        return factor == 1 ? fresh : RequestValues.WithMultiple(fresh ?? original!, Amount, factor);
    }
}
