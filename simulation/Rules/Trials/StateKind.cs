namespace SimGraph.Rules.Trials;

/// <summary>How a <see cref="TrialState"/> differs from the state that the test has left.</summary>
internal enum StateKind
{
    /// <summary>The request has been repeated so often that it succeeds only once more, as with the last item in stock.</summary>
    Boundary,

    /// <summary>A row that the request changes has so many copies that they exceed the <c>LIMIT</c> of its query.</summary>
    ManyRows,

    /// <summary>More requests wait for a worker than the <c>LIMIT</c> of its query allows.</summary>
    ManyJobs,

    /// <summary>A lifetime has passed since an earlier request, such as that of an access token.</summary>
    Later,

    /// <summary>Daylight saving time has begun since an earlier request.</summary>
    ClocksForward,

    /// <summary>Daylight saving time has ended since an earlier request.</summary>
    ClocksBack,

    /// <summary>The schema exists, but no host has inserted its initial rows.</summary>
    BeforeStart,
}
