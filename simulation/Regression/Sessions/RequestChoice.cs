using System.Collections.Concurrent;
using SimGraph.Regression.Executions;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;

namespace SimGraph.Regression.Sessions;

/// <summary>Decides which requests of a test get a search, and explains if none does.</summary>
/// <param name="route">The pattern of their route.</param>
/// <param name="partnerRoute">See <see cref="TrialOptions.OverlapsWith"/>.</param>
internal sealed class RequestChoice(string route, string? partnerRoute)
{
    private const int PairsMax = 8;

    private readonly ConcurrentQueue<ObservedRequest> _all = [];
    private readonly HashSet<string> _searched = [];
    private readonly Dictionary<Route, bool> _isCompared = [];
    private TestRequest? _target, _partner;
    private int _pairs;

    public bool HasChosen => _searched.Count + _pairs > 0;

    /// <summary>Whether a later search may have to undo the next request.</summary>
    public bool AwaitsPartner => _target is not null;

    /// <summary>Why a route has got no search; otherwise null.</summary>
    public string? Obstacle => _isCompared.Where(static one => !one.Value).Select(static one => NothingCompared(one.Key)).FirstOrDefault()
        ?? (HasChosen ? null : ObstacleOf(_target is null ? route : partnerRoute!));

    public string[] Omissions => _pairs > PairsMax ? [$"Not checked: Only the test's first {PairsMax} pairs of requests overlap."] : [];

    public bool IsTarget(Route other) => RoutePattern.Matches(route, other);

    /// <summary>Whether the trials may send copies of its requests.</summary>
    public bool MayRepeat(Route other) => IsTarget(other) || (partnerRoute is not null && RoutePattern.Matches(partnerRoute, other));

    /// <summary>False for a GET if both routes name another method. It may be a long poll, whose response must not be held.</summary>
    public bool MayChoose(string method) => method != "GET" || MayMatchGet(route) || MayMatchGet(partnerRoute ?? route);

    /// <summary>Remembers a request for the <see cref="Obstacle"/>. Only this method is thread-safe.</summary>
    public void List(ObservedRequest request) => _all.Enqueue(request);

    /// <summary>Takes a request that has ended. Returns the requests to search now, if any.</summary>
    public (TestRequest Target, TestRequest? Partner)? Add(TestRequest request)
    {
        ObservedRequest observed = request.Observed with { Number = _all.Count };
        List(observed);
        request = request with { Observed = observed };
        if (observed is { Message: null } or { Calls: [] } || !Statuses.IsSuccess(observed.Status))
        {
            // A request that its predecessor has excluded may succeed if the two overlap.
            bool isExcluded = observed.Calls is not [] && observed.Route == _target?.Observed.Route
                && RoutePattern.Matches(partnerRoute!, observed.Route);
            return isExcluded && ++_pairs <= PairsMax ? (_target!, request) : null;
        }

        bool isComparable = request.HasChanges || RealTimeTrials.ComparesOnlyResponses(observed.Route, observed.Calls);
        if (IsTarget(observed.Route))
        {
            _isCompared[observed.Route] = isComparable || _isCompared.GetValueOrDefault(observed.Route);
        }

        bool isTarget = isComparable && IsTarget(observed.Route);
        if (partnerRoute is null)
        {
            // Requests with the same calls would have the same trials.
            string calls = string.Join('\n', observed.Calls.Select(static call => call.Name));
            return isTarget && _searched.Add($"{observed.Route}\n{calls}") ? (request, null) : null;
        }

        // It is paired with the latest earlier request of the other route.
        bool isPartner = RoutePattern.Matches(partnerRoute, observed.Route);
        (TestRequest? target, TestRequest? partner) = isPartner ? (_target, request) : (isTarget ? request : null, _partner);
        _target = isTarget ? request : _target;
        _partner = isPartner ? request : _partner;
        return target is not null && partner is not null && ++_pairs <= PairsMax ? (target, partner) : null;
    }

    private static bool MayMatchGet(string pattern) => pattern is ['G' or 'g' or '/' or '*', ..];

    private static string NothingCompared(Route route) =>
        $"No change was compared, because {route} has changed no row. Let the test send a request that does. If the route keeps its data "
        + $"elsewhere, the package cannot see it. {RealSearch.CheckInSimulator}";

    private string ObstacleOf(string pattern)
    {
        ObservedRequest[] matching =
            [.. _all.Where(one => RoutePattern.Matches(pattern, one.Route) && !ReferenceEquals(one, _target?.Observed))];
        IEnumerable<Route> sent = RoutePattern.Nearest(pattern, _all.Select(static one => one.Route).Distinct());
        return Array.Find(matching, static one => Statuses.IsSuccess(one.Status)) switch
        {
            _ when _all.IsEmpty => "No request of the test was seen. It must reach a TestServer, such as that of a WebApplicationFactory. "
                + "Outside C#, call Trials.Attach() before that host is built.",
            _ when matching is [] =>
                $"The test sends no {(_target is null ? null : "further ")}request to {pattern}. It sends: {string.Join(", ", sent)}.",
            null => $"No request to {pattern} has succeeded. The last has status {matching[^1].Status}.",
            { Message: null } => RequestGaps.Stream.Reason,
            _ => $"No database call of {pattern} was seen. Only the relational providers of EF Core are observed, so neither InMemory nor "
                + $"Dapper. {RequestGaps.UseSimulator}",
        };
    }
}
