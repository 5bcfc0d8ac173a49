namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>The outcome of a request, as its client sees it. A request that definitely did not happen is not recorded.</summary>
internal enum Outcome
{
    Done,

    /// <summary>The request was rejected in the current state, and changed nothing.</summary>
    Refused,

    /// <summary>There was no response: the request may have taken effect, may do so later, or never.</summary>
    Unknown,
}
