// Random numbers and stalls are no choices of Coyote: a static constructor draws its numbers only in the first schedule of a process, and
// a replay would then lose its place in the trace. They follow from a seed, which the trace has as one more property.

using System.Text.Json.Nodes;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Engine;

/// <summary>Gives each schedule of a test its seed, and keeps that of a failure in its trace.</summary>
/// <param name="test">The name of the test. Two tests draw different identifiers.</param>
internal sealed class ScheduleSeeds(string test)
{
    private ulong _next;
    private ulong _current;

    internal void BeginSearch(uint seed) => _next = StableHash.Combine(StableHash.Of(test), seed);

    internal void BeginReplay(string trace) => _next = (ulong)JsonNode.Parse(trace)![CoyoteTrace.SeedProperty]!;

    internal ulong Next()
    {
        (_current, _next) = (_next, StableHash.Mix(_next));
        return _current;
    }

    /// <summary>Adds the seed of the latest schedule to Coyote's trace of it, which is a JSON object. A replay has none.</summary>
    internal string AddTo(string trace) =>
        trace.Length == 0 ? trace : FormattableString.Invariant($"{{\n  \"{CoyoteTrace.SeedProperty}\": {_current},{trace[1..]}");
}
