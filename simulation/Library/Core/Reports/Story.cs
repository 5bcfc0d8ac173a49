namespace SimGraph.Simulation.Reports;

/// <summary>What led to a violation, in the user's terms.</summary>
/// <param name="Lines">At most 15 lines, in the order of their events.</param>
/// <param name="StartEvent">The number of the event at which a reader should begin, such as the fault that mattered; 0 for none.</param>
internal sealed record Story(IReadOnlyList<StoryLine> Lines, long StartEvent)
{
    /// <summary>Whether that event is a fault, and a run without only this fault has passed. Otherwise it is merely a guess.</summary>
    public bool IsDeciding { get; init; }

    /// <summary>A sentence which says that the failure needs no fault, or that the lines omit some; otherwise empty.</summary>
    public string Faults { get; init; } = string.Empty;
}
