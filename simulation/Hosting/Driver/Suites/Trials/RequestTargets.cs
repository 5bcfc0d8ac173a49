using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>Selects the distinct requests of the first runs, and the other requests that may disturb each.</summary>
internal sealed partial class RequestTargets
{
    private const int PartnersMax = 4;
    private const int ClientError = 400;

    private readonly Target[] _successful;

    public RequestTargets(IEnumerable<SoloTrial> tests) => _successful =
    [
        .. from test in tests
           where test.Quiet?.Verdict is TestVerdict.Passed or TestVerdict.Leak or TestVerdict.UnobservedException
           from request in test.Quiet!.Requests?.Requests ?? []
           where request is { Status: > RequestOutcome.Hung and < ClientError, Calls: not [] } && request.Test == test.Test.Name
           select new Target(test.Test, request) { Predecessors = test.Predecessors ?? [] },
    ];

    // Filters, lists of columns and values vary with the input, but do not change what a fault can do.
    [GeneratedRegex(@"(\b(WHERE|ORDER BY|LIMIT)\b|\(|(?<=\S )SET\b)[^;]*", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Details { get; }

    [GeneratedRegex("""\b(?:FROM|JOIN|INTO|UPDATE)\s+(?:"?\w+"?\.)?"?(\w+)""", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Table { get; }

    public IEnumerable<ObservedRequest> RequestsOf(TestMethod test) =>
        _successful.Where(one => one.Test == test).Select(static one => one.Request);

    /// <summary>Returns the writing requests first, and one request of every route before the second of any.</summary>
    public IEnumerable<Target> Distinct() => _successful.GroupBy(static one => one.Request.Route)
        .SelectMany(static route => WithNewCalls(route).Index())
        .OrderBy(static one => (!one.Item.Writes, one.Index, one.Item.Request.IsDirect)).Select(static one => one.Item);

    /// <summary>The requests of the same test come first, because they have the keys of the same rows.</summary>
    public Target[] PartnersOf(Target target) => target is not { Writes: true, Request.IsDirect: false } ? [] :
    [
        .. _successful.Where(other => other is { Writes: true, Request.Message: not null } && other.Request.Route != target.Request.Route)
            .Where(other => other.WrittenTables.Overlaps(target.Tables))
            .OrderBy(other => (other.Test != target.Test, other.Test.Class != target.Test.Class))
            .DistinctBy(static other => other.Request.Route).Take(PartnersMax),
    ];

    // A call that a loop repeats counts as a further call, because a fault can strike between the two.
    private static IEnumerable<Target> WithNewCalls(IEnumerable<Target> route)
    {
        HashSet<(string, bool)> known = [];
        foreach (Target target in route.OrderBy(static one => (one.Request.Message is null, -one.Shape.Length, one.Request.Number)))
        {
            if (!known.IsSupersetOf(target.Shape))
            {
                known.UnionWith(target.Shape);
                yield return target;
            }
        }
    }

    private static HashSet<string> TablesOf(IEnumerable<ObservedCall> calls) => calls.SelectMany(static call => Table.Matches(call.Name))
        .Select(static match => match.Groups[1].Value).ToHashSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>A successful request of a passing test.</summary>
    internal sealed record Target(TestMethod Test, ObservedRequest Request)
    {
        /// <summary>The tests that have run before it, on the same servers.</summary>
        public IReadOnlyList<TestMethod> Predecessors { get; init; } = [];

        public bool Writes { get; } = Request.Calls.Any(static call => call.Writes);

        public HashSet<string> Tables { get; } = TablesOf(Request.Calls);

        public HashSet<string> WrittenTables { get; } = TablesOf(Request.Calls.Where(static call => call.Writes));

        public (string Call, bool IsRepeated)[] Shape { get; } =
        [
            .. Request.Calls.GroupBy(static call => string.Join(';', Details.Replace(call.Name, string.Empty)
                    .Split(';', StringSplitOptions.TrimEntries).Distinct()))
                .SelectMany(static same => same.Take(2).Select((_, index) => (same.Key, index > 0))),
        ];

        /// <summary>Alone, a test may lack data, or send a further request first, so that the number means another request.</summary>
        public bool IsRepeatedBy(RequestOutcome outcome) => outcome.Status == Request.Status
            && (Predecessors is [] || Tables.Count == 0
                || (WrittenTables.Count > 0 ? WrittenTables : Tables).Overlaps(TablesOf(outcome.Calls)));
    }
}
