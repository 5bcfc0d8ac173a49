using SimGraph.Coyote.Engine;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>A requested stop eventually returns.</summary>
internal sealed class StopReturns : Promise;
