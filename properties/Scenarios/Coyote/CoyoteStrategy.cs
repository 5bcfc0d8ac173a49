namespace SimGraph.Properties.Coyote;

/// <summary>How Coyote's engine makes the choices of a run.</summary>
public enum CoyoteStrategy
{
    /// <summary>Chooses uniformly at random.</summary>
    Random,

    /// <summary>Learns from similar states and avoids answers that led to frequently seen states (Mukherjee et al., OOPSLA 2020).</summary>
    QLearning,
}
