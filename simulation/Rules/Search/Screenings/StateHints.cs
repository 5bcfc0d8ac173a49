using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Search.Screenings;

/// <summary>What suggests further states of an application, apart from the outcomes of its request.</summary>
internal sealed record StateHints
{
    /// <summary>The calls of the requests that have preceded the held one.</summary>
    public IReadOnlyList<ObservedCall> EarlierCalls { get; init; } = [];

    /// <summary>The times to live of the keys that the first execution has written.</summary>
    public IReadOnlyList<TimeSpan> Lifetimes { get; init; } = [];

    /// <summary>The durations of the timers that are set.</summary>
    public IReadOnlyList<TimeSpan> Timers { get; init; } = [];

    /// <summary>Whether the application's own code has read the local time during the first executions.</summary>
    public bool UsesLocalTime { get; init; }
}
