using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Substitution;

// A doubt says that a design may be sound although the trial is possible. This class says that the trial itself may be impossible with
// SQL Server. So it comes after the judge, and applies to every rule. An error stays one if another trial shows it without a difference.
// A query is taken not to wait for an uncommitted write: EF Core turns READ_COMMITTED_SNAPSHOT on in each database that it creates.
/// <summary>Lowers a verdict to a warning if its trial depends on a difference between PostgreSQL and SQL Server.</summary>
/// <param name="report">What the run of the trial has met.</param>
/// <param name="handlers">The application's uses of <c>SqlException</c>.</param>
internal sealed class SqlServerDifferences(SubstitutionReport report, IReadOnlyList<SqlExceptionUse> handlers)
{
    public RequestVerdict Review(RequestVerdict verdict, TrialResult trial)
    {
        if (Find(trial) is not { } difference)
        {
            return verdict;
        }

        return verdict with
        {
            IsError = false,
            MayRise = false,
            Explanation = $"{verdict.Explanation}\n{SentenceOf(difference)}",
        };
    }

    /// <summary>Says why a test that has failed outside a trial might pass with SQL Server; null if no reason is known.</summary>
    public string? ExplainFailedTest()
    {
        string? locks = report.ContendedTable is { } table ? $"the locks of a transaction on {table} may make another session wait" : null;
        string? difference = FindRefusal(sinceStep: 0) ?? FindHandler(_ => report.HasFailedCall)
            ?? FindOmission(report.WrittenTables) ?? locks;
        return difference is null ? null : SentenceOf(difference);
    }

    private static string SentenceOf(string difference) => $"SQL Server may behave differently: {difference}.";

    // SQL Server implements the stricter levels with locks, and PostgreSQL with snapshots. Only SQL Server has dirty reads.
    private static string? FindIsolation(ObservedCall[] calls)
    {
        bool isConcurrent = calls.Any(static call => call.ReleaseStep is not null) && calls.DistinctBy(SessionOf).Count() > 1;
        string? level = calls.SelectMany(static call => call.Statements).Select(static sql => sql.Facts.Isolation)
            .FirstOrDefault(static one => one is "SERIALIZABLE" or "REPEATABLE READ" or "READ UNCOMMITTED");
        return isConcurrent && level is not null ? $"it takes other locks at the isolation level {level}" : null;
    }

    private static (int Owner, bool IsOfReplica) SessionOf(ObservedCall call) => (call.Owner, call.IsOfReplica);

    private string? Find(TrialResult trial)
    {
        ObservedCall[] calls =
            [.. trial.Outcomes().Concat(trial.Later).SelectMany(static one => one.Calls).Where(static one => one.Protocol.IsSql)];

        // The poll of an idle worker plays no part in a trial of requests.
        ObservedCall[] involved = Array.FindAll(
            calls, call => trial.Trial.IsBackground || trial.Trial.Kind is not OverlapTrial || call.Owner != CallOwners.Background);

        // An overlap only delays its call.
        ObservedCall[] failed =
            Array.FindAll(calls, call => call.IsError || (call.Fault is not null && trial.Trial.Kind is not OverlapTrial));
        return FindRefusal(trial.First.Step) ?? FindHandler(handler => failed.Any(handler.Covers))
            ?? FindOmission([.. involved.SelectMany(TableNames.WrittenBy)])
            ?? FindIsolation(involved);
    }

    private string? FindRefusal(long sinceStep) => report.Refused.Where(use => use.Step >= sinceStep)
        .Select(static use => $"some code has failed on the stand-in ({use.Error})").FirstOrDefault();

    private string? FindHandler(Func<SqlExceptionUse, bool> isReached) => handlers.Where(isReached)
        .Select(static handler => $"{handler.Place} looks for a SqlException, which the stand-in does not throw").FirstOrDefault();

    private string? FindOmission(IReadOnlyList<string> written) => report.Omitted
        .Where(part => part.Tables.Any(table => written.Any(name => TableNames.Matches(name, table))))
        .Select(static part => $"the stand-in lacks {part.Name}").FirstOrDefault();
}
