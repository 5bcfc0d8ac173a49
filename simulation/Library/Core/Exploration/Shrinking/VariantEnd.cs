namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>How a variant of a failing run has ended.</summary>
internal enum VariantEnd
{
    /// <summary>It did not run to its end, so it shows nothing.</summary>
    Unknown,

    Passes,

    FailsAlike,

    FailsOtherwise,
}
