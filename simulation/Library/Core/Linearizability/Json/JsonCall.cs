namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>An operation of a history in JSON, before a model interprets it.</summary>
/// <param name="Function">The value of <c>f</c>.</param>
/// <param name="Key">Null if the history has only one object.</param>
/// <param name="Argument">The value of the invocation.</param>
/// <param name="Result">The value of the <c>ok</c> line; JSON's null if there is none.</param>
internal sealed record JsonCall(string Function, string? Key, JsonDatum Argument, JsonDatum Result);
