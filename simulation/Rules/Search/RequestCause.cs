using SimGraph.Rules.Findings;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Rules.Search;

/// <summary>One defect, whichever requests have shown it.</summary>
/// <param name="Run">The run that shows it.</param>
/// <param name="Finding">The finding of that run, joined with the others; null for a race on a collection.</param>
/// <param name="Logs">The logs of the requests that have shown it.</param>
internal sealed record RequestCause(SearchRun Run, RequestFinding? Finding, IReadOnlyList<TrialLog> Logs);
