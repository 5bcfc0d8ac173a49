using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Search.Screenings;

/// <summary>The condition of an <see cref="IApplication"/> between two trials.</summary>
internal sealed record ApplicationStatus
{
    /// <summary>Measures the work so far, independently of the machine's speed.</summary>
    public long Steps { get; init; }

    /// <summary>Grows if the application opens another database.</summary>
    public int Databases { get; init; }

    /// <summary>Whether two requests have used one context of EF Core, whose tracked entities cannot be restored.</summary>
    public bool SharesContext { get; init; }

    public bool HasHostStopped { get; init; }

    /// <summary>How many hosts the trials have started.</summary>
    public int NewHosts { get; init; }

    /// <summary>Whether one of those has not started as a new process would.</summary>
    public bool HasNewHostFailed { get; init; }

    /// <summary>Why a new host would not be like a new process, if that is known without starting one.</summary>
    public CoverageGap? NewHostObstacle { get; init; }
}
