namespace SimGraph.Rules.Generation;

/// <summary>The moments at which a search lets its suspects be confirmed. See <see cref="FirstPasses"/>.</summary>
internal enum SearchPauses
{
    None,

    /// <summary>The first error has been suspected.</summary>
    FirstError,

    /// <summary>All routes that are easy to reach have had their first pass.</summary>
    Breadth,
}
