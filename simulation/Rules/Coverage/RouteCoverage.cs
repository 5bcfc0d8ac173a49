using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Coverage;

/// <summary>How far a route has been checked. A method that tests call directly counts as a route.</summary>
internal sealed record RouteCoverage(Route Route)
{
    /// <summary>Whether a test has sent it a request.</summary>
    public bool IsReached { get; init; }

    /// <summary>The number of trials whose fault was injected.</summary>
    public int Trials { get; init; }

    /// <summary>The last pass that all of its requests have finished.</summary>
    public Pass FinishedPass { get; init; } = Pass.Last;

    /// <summary>Whether an obstacle has ended the search of a request. It then has no pass left, but has not finished them.</summary>
    public bool HasGivenUp { get; init; }

    /// <summary>Whether this command has executed one of its runs, instead of taking the result from an earlier one.</summary>
    public bool HasNewRun { get; init; }

    /// <summary>Why it has a new run; null if it has none, or if no result was to be reused.</summary>
    public RerunReason? RerunReason { get; init; }

    /// <summary>Whether all of its trials have the results of an earlier command, because nothing that they use has changed.</summary>
    public bool IsUnchanged => Trials > 0 && !HasNewRun && !Gaps.Contains(RequestGaps.Unfinished);

    /// <summary>The distinct outcomes of those trials.</summary>
    public IReadOnlyList<TrialOutcome> Outcomes { get; init; } = [];

    public IReadOnlyList<CoverageGap> Gaps { get; init; } = [];

    /// <summary>The states, actors and orders of those trials.</summary>
    public IReadOnlyList<TriedScope> Scope { get; init; } = [];

    /// <summary>The columns and members whose values differ in each execution, and which are therefore not compared in full.</summary>
    public IReadOnlyList<string> Generated { get; init; } = [];

    public RouteState State => !IsReached ? RouteState.NotReached : Gaps is [] ? RouteState.Checked : RouteState.PartlyChecked;

    // A slow task is a trial too, but needs no call.
    private bool HasFaultedCall => Trials > 0 && !Gaps.Contains(RequestGaps.NoCalls);

    /// <summary>Returns a line for the states, the actors and the orders that were tried.</summary>
    public IEnumerable<string> DescribeScope() =>
        from aspect in TriedScope.Aspects
        from tried in Scope.Except(Scope.Contains(TriedScope.SomeOrders) ? [TriedScope.AllOrders] : [])
        where tried.Aspect == aspect
        group tried.Text by aspect into texts
        select $"{texts.Key}: {string.Join(" · ", texts)}";

    // Returns the coverage of a route that no generated request has reached. Generated files may still send it a request that gets status
    // 500 or changes nothing, but the trials of such requests finish no pass.
    /// <summary>Returns the coverage if no generated request has reached the route. The trials of such requests finish no pass.</summary>
    public RouteCoverage AsUnreached() => this switch
    {
        { IsReached: false } => this,
        _ when Gaps.Contains(RequestGaps.NoCalls) => this with { HasGivenUp = true },
        _ when Gaps.Contains(RequestGaps.NoSuccess) => new RouteCoverage(Route),
        _ => this with { Gaps = [RequestGaps.NoEffect, .. Gaps], HasGivenUp = true },
    };

    /// <summary>Combines what several requests or test assemblies have shown about each route.</summary>
    public static RouteCoverage[] Merge(IEnumerable<RouteCoverage> parts) =>
    [
        .. from part in parts
           group part by part.Route into route
           let hasCalls = route.Any(static one => one.HasFaultedCall)
           select new RouteCoverage(route.Key)
           {
               IsReached = route.Any(static one => one.IsReached),
               HasNewRun = route.Any(static one => one.HasNewRun),
               RerunReason = RerunReason.Of(route.Select(static one => one.RerunReason)),
               Trials = route.Sum(static one => one.Trials),
               FinishedPass = route.Min(static one => one.FinishedPass),
               HasGivenUp = route.Any(static one => one.HasGivenUp),
               Scope = [.. route.SelectMany(static one => one.Scope).Distinct()],
               Outcomes = [.. route.SelectMany(static one => one.Outcomes).Distinct()],
               Gaps = [.. route.SelectMany(static one => one.Gaps).Except(hasCalls ? [RequestGaps.NoSuccess, RequestGaps.NoCalls] : [])],
               Generated = [.. route.SelectMany(static one => one.Generated).Distinct().Order(StringComparer.Ordinal)],
           },
    ];
}
