using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>A query whose answer is cached, and a request that changes the rows of that answer.</summary>
/// <param name="Read">The execution of the query that has filled the cache.</param>
/// <param name="Load">Its call whose result is cached.</param>
/// <param name="Write">An execution of the other request.</param>
internal sealed record CachedLoad(RequestOutcome Read, ObservedCall Load, RequestOutcome Write);
