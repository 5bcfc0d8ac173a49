namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>A value of <c>f</c> that a model accepts.</summary>
/// <param name="Name">The value.</param>
/// <param name="Argument">What the invocation must carry; null if its value is ignored.</param>
/// <param name="Result">What the <c>ok</c> line must carry; null if it may only repeat the argument.</param>
internal sealed record JsonFunction(string Name, JsonShape? Argument, JsonShape? Result)
{
    /// <summary>Whether a success reveals something about the state. Without such operations every history is linearizable.</summary>
    public bool Observes { get; init; } = Result is not null;
}
