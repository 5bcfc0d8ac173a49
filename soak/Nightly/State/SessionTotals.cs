namespace SimGraph.Soak.Nightly.State;

/// <summary>What a session did, for trends.</summary>
internal sealed record SessionTotals(
    DateTimeOffset Started, string Revision, string Build, long Runs, TimeSpan VirtualTime, long FailedRuns, long ProbesHit, long Probes);
