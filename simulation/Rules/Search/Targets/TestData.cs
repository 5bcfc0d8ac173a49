using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Search.Targets;

/// <summary>Recognizes the calls with which a test only prepares or checks its data.</summary>
internal static class TestData
{
    /// <param name="requests">The requests of a run, in the order of their beginnings.</param>
    public static ObservedRequest[] Without(IReadOnlyList<ObservedRequest> requests) =>
    [
        .. from test in requests.Where(static request => !request.IsStart && !InsertsFromModel(request))
            .GroupBy(static request => request.Test, static (_, all) => all.ToArray())
           from request in test.Where((request, index) => IsEntry(request) || !Serves(request, test, later: test.Skip(index + 1)))
           select request,
        .. requests.Where(static request => request.IsStart),
    ];

    private static bool InsertsFromModel(ObservedRequest request) =>
        request.Route.Pattern?.StartsWith(RouteShape.ModelRows, StringComparison.Ordinal) == true;

    // Endpoints and mediators are how clients reach the application, so their requests never only prepare data.
    private static bool IsEntry(ObservedRequest request) => request.IsHttp || request.Route.Message is not null;

    private static bool Writes(ObservedRequest request) =>
        request.Calls.Any(static call => call.Writes && !call.Statements.All(static one => one.Facts.Commits));

    private static bool Serves(ObservedRequest request, ObservedRequest[] all, IEnumerable<ObservedRequest> later)
    {
        if (!Writes(request))
        {
            return all.Any(IsEntry);
        }

        // A method that reads before it writes, or writes in several steps, has logic that is worth a trial.
        bool isPlain = request.Calls.Count(static call => !call.IsInTransaction) <= 1
            && !request.Calls.Any(static call => !call.Writes && TableNames.ReadBy(call).Any());
        return isPlain
            ? later.Any(next => IsEntry(next) || (Writes(next) && next.Route.Class != request.Route.Class))
            : later.Any(static next => IsEntry(next) && Writes(next));
    }
}
