namespace SimGraph.Coyote.Tests.Engine;

/// <summary>A requested stop eventually returns.</summary>
internal sealed class StopReturns : Promise;
