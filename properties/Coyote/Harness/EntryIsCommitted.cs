using SimGraph.Coyote.Engine;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>As long as time advances, a leader's proposal is eventually committed.</summary>
internal sealed class EntryIsCommitted : Promise;
