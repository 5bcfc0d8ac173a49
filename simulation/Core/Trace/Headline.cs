namespace SimGraph.Simulation.Trace;

/// <summary>The line of an event in a story, from a scenario that knows its protocol better than the general selection does.</summary>
internal sealed record Headline(string Text, HeadlineRank Rank);
