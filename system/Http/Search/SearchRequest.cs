using SimGraph.Query;

namespace SimGraph.Http.Search;

/// <summary>A query as a client sends it.</summary>
/// <param name="Search">The search to run.</param>
/// <param name="IsExplained">True if the client wants the query plan instead of the results.</param>
internal sealed record SearchRequest(GraphSearch Search, bool IsExplained);
