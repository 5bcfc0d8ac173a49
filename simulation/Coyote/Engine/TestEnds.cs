namespace SimGraph.Coyote.Engine;

/// <summary>The function of a test eventually returns.</summary>
internal sealed class TestEnds : Promise;
