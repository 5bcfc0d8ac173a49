namespace SimGraph.Storage.Audit;

/// <summary>Selects the events of a query. A property that is null or has its default value does not restrict the result.</summary>
public sealed record AuditFilter
{
    public static AuditFilter All { get; } = new();

    /// <summary>Matches only events with a greater sequence number; used to resume an earlier query.</summary>
    public ulong After { get; init; }

    /// <summary>Inclusive lower bound of the event time.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Exclusive upper bound of the event time.</summary>
    public DateTimeOffset? Until { get; init; }

    public AuditSeverity SeverityMin { get; init; }

    /// <summary>Matches the actor exactly.</summary>
    public string? Actor { get; init; }

    /// <summary>Matches the action exactly or, with a trailing <c>*</c>, by prefix.</summary>
    public string? Action { get; init; }

    /// <summary>Maximum number of events to return; at least 1.</summary>
    public long CountMax { get; init; } = long.MaxValue;

    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(CountMax, 1);
        if (!Enum.IsDefined(SeverityMin))
        {
            throw new ArgumentException($"severity {SeverityMin} is unknown (SeverityMin)");
        }

        if (From is { } from && Until is { } until && from > until)
        {
            throw new ArgumentException($"the time range is empty: from {from:O} until {until:O} (From, Until)");
        }
    }

    internal bool Matches(AuditRecord record) =>
        record.Sequence > After
        && record.Severity >= SeverityMin
        && (From is not { } from || record.Time >= from)
        && (Until is not { } until || record.Time < until)
        && (Actor is null || string.Equals(record.Actor, Actor, StringComparison.Ordinal))
        && (Action is null || MatchesAction(record.Action));

    private bool MatchesAction(string action) => Action!.EndsWith('*')
        ? action.AsSpan().StartsWith(Action.AsSpan(0, Action.Length - 1), StringComparison.Ordinal)
        : string.Equals(action, Action, StringComparison.Ordinal);
}
