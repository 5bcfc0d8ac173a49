namespace SimGraph.Hosting.Model.Suites;

/// <summary>A moment until which several runs are equal, so that they can share a snapshot.</summary>
internal enum BranchPoint
{
    /// <summary>The fixtures of a class exist, and no test has been selected.</summary>
    Fixtures,

    /// <summary>The target request has arrived or, in a run without one, the first test begins.</summary>
    Target,
}
