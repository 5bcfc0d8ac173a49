namespace SimGraph.Rules.Search;

/// <summary>Why a route is searched before others, the strongest reason first.</summary>
internal enum RouteUrgency
{
    /// <summary>Its latest search has failed the command.</summary>
    Failed,

    /// <summary>The latest run of its simultaneous copies has failed the command.</summary>
    Raced,

    /// <summary>It is new, or its code has changed since its latest complete search.</summary>
    Changed,

    Usual,
}
