using SimGraph.Coyote.Engine;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>As long as time advances, a leader is eventually elected.</summary>
internal sealed class LeaderIsElected : Promise;
