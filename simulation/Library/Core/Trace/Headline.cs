namespace SimGraph.Simulation.Trace;

/// <summary>The line of an event in a story, from a scenario that knows its protocol better than the general selection does.</summary>
internal sealed record Headline(string Text, HeadlineRank Rank)
{
    /// <summary>Whether the line only says that faults end. A story needs it, but it is never the place to look for a defect.</summary>
    public bool IsRecovery { get; init; }
}
