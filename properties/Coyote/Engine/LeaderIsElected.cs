namespace SimGraph.Coyote.Tests.Engine;

/// <summary>As long as time advances, a leader is eventually elected.</summary>
internal sealed class LeaderIsElected : Promise;
