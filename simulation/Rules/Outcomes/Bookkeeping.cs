using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Outcomes;

// Three checks keep bookkeeping out of a request's effect. TablesFilledIn omits the tables into which it inserts, even if the request does
// so too, as with the history of a job. PrivateTables removes those that nothing else writes, such as a heartbeat. And LogSinks recognizes
// by its rows a log whose writer does not look like a logger.
/// <summary>The statements of loggers, and those that packages send in the background: polls, locks, heartbeats and histories.</summary>
internal static class Bookkeeping
{
    public static bool Includes(ObservedCall call) =>
        call.Protocol.IsSql && call is { Author: CallAuthor.Logger } or { Author: CallAuthor.Package, Owner: CallOwners.Background };

    /// <summary>Returns the full names of the tables into which it inserts, for example a row for each attempt of a job.</summary>
    public static string[] TablesFilledIn(IEnumerable<RequestOutcome> outcomes) =>
    [
        .. outcomes.SelectMany(static outcome => outcome.Calls).Where(Includes).DistinctBy(static call => call.Name)
            .SelectMany(TableNames.FullNamesFilledBy).Distinct(),
    ];
}
