namespace SimGraph.Rules.Search;

/// <summary>A kind of run that a campaign can start next. <see cref="RunOrder.Turns"/> puts them in order.</summary>
internal enum TurnKind
{
    /// <summary>A test runs without faults, and shows its requests.</summary>
    FirstRun,

    /// <summary>The search for generated requests continues.</summary>
    Generation,

    /// <summary>A generated file that has got status 500 runs alone, which confirms that.</summary>
    ServerError,

    FirstPass,
    SecondPass,
    LaterPasses,

    /// <summary>Two copies of a request run freely under the race detector.</summary>
    SimultaneousCopies,

    /// <summary>Any other generated file runs alone, which shows the work that it leaves behind.</summary>
    RemainingFile,
}
