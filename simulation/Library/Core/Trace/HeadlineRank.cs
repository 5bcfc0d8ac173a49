namespace SimGraph.Simulation.Trace;

/// <summary>If not all headlines fit into a story, it keeps those of the higher ranks.</summary>
internal enum HeadlineRank
{
    Detail,
    Notable,
    Major,
}
