// Random numbers and stalls are no choices of Coyote: a static constructor draws its numbers only in the first schedule of a process, and
// a replay would then lose its place in the trace. They follow from a seed, which the trace has as one more property.

using System.Text.Json.Nodes;
using SimGraph.Simulation.Choices;

namespace SimGraph.Coyote.Engine;

/// <summary>Gives each schedule of a user's test its seed, and keeps that of a failure in its trace.</summary>
/// <param name="test">The name of the test. Two tests draw different identifiers.</param>
/// <param name="replayed">The trace that this process replays, or null.</param>
internal sealed class ScheduleSeeds(string test, string? replayed)
{
    private const string Property = "ScheduleSeed";

    private readonly bool _isFormer = replayed is not null && SeedIn(replayed) is null;
    private ulong _next;
    private ulong _current;

    internal void BeginSearch(uint seed) => _next = StableHash.Combine(StableHash.Of(test), seed);

    internal void BeginReplay(string trace) => _next = SeedIn(trace) ?? 0;

    /// <summary>Returns null in a process that replays a trace without a seed.</summary>
    internal ulong? Next()
    {
        (_current, _next) = (_next, StableHash.Mix(_next));
        return _isFormer ? null : _current;
    }

    /// <summary>Adds the seed of the latest schedule to Coyote's trace of it, which is a JSON object. A replay has none.</summary>
    internal string AddTo(string trace) =>
        _isFormer || trace.Length == 0 ? trace : FormattableString.Invariant($"{{\n  \"{Property}\": {_current},{trace[1..]}");

    private static ulong? SeedIn(string trace) => (ulong?)JsonNode.Parse(trace)?[Property];
}
