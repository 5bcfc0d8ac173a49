using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Outcomes;

/// <summary>The statements that packages and loggers send in the background: polls, locks, heartbeats, histories and logs.</summary>
internal static class Bookkeeping
{
    public static bool Includes(ObservedCall call) =>
        call is { Author: CallAuthor.Package or CallAuthor.Logger, Owner: CallOwners.Background, Protocol.IsSql: true };

    /// <summary>Returns the full names of the tables into which it inserts, for example a row for each attempt of a job.</summary>
    public static string[] TablesFilledIn(IEnumerable<RequestOutcome> outcomes) =>
    [
        .. outcomes.SelectMany(static outcome => outcome.Calls).Where(Includes).DistinctBy(static call => call.Name)
            .SelectMany(TableNames.FullNamesFilledBy).Distinct(),
    ];
}
