using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Findings;

// A printed test that passes with the bug would be a wrong verdict. So a finding gets a test only if the package can execute its trial,
// and can see the harm. The package sees less than the simulator: only the calls of EF Core, the rows and the responses, without workers,
// other servers, or the following hour. This class removes all else from the trial and its references, and asks the same judge again.
// A list of supported rules would not do, because one rule can be about a row or about a message.
/// <summary>Decides whether the package SimGraph.Regression can show a finding.</summary>
/// <param name="finding">The trial that the package would repeat.</param>
/// <param name="reported">The verdict in the report, which may come from another trial with the same cause.</param>
internal sealed class RealTimeView(RequestFinding finding, RequestVerdict reported)
{
    /// <summary>Why it cannot, as a clause; null if it can.</summary>
    public string? Obstacle => ObstacleOfRequest() ?? ObstacleOfTrial() ?? ObstacleOfCalls() ?? ObstacleOfVerdict() ?? ObstacleOfRows();

    /// <summary>The rule whose warnings must fail the test too; null if the package reports an error.</summary>
    public string? FailOn
    {
        get
        {
            // The package does not wait for workers, so it cannot exclude that one of them completes a failed request.
            bool needsWait = finding.Trial.Kind is CallFailureTrial && Seen!.NeedsTime;
            return needsWait || !Seen!.IsError ? Seen!.Rule.Name : null;
        }
    }

    /// <summary>The other request that the test must send. The package makes copies itself.</summary>
    public RequestMessage? Partner =>
        finding.Plan.Partners.ElementAtOrDefault(finding.Trial.Partner ?? -1) is { Role: not PartnerRole.FreshCopy } other ? other : null;

    /// <summary>
    /// The lifetime of the longest-lived database that the trial uses. The copies of a request also reach the databases of workers.
    /// </summary>
    public DatabaseLifetime Lifetime =>
        AllCalls.Where(static call => IsVisible(call) || (call.Protocol.IsSql && call.Writes)).Min(static call => call.Lifetime);

    /// <summary>The calls of the requests, with and without the fault.</summary>
    public IEnumerable<ObservedCall> Calls => AllCalls.Where(static call => call.Owner != CallOwners.Background);

    private IEnumerable<ObservedCall> AllCalls =>
        from execution in finding.Plan.References.Append(finding.Result)
        where execution.Trial.Partner is null || execution.Trial.Partner == finding.Trial.Partner
        from outcome in execution.Outcomes()
        from call in outcome.Calls
        select call;

    private RequestVerdict? Seen => field ??=
        new RequestJudge(finding.Plan with { References = [.. finding.Plan.References.Select(Reduce)] }).Judge(Reduce(finding.Result));

    private static bool IsVisible(ObservedCall call) =>
        call is { IsOfEfCore: true, Protocol.IsSql: true, Owner: not CallOwners.Background };

    private static TrialResult Reduce(TrialResult result) => result with
    {
        First = Reduce(result.First, result),
        Second = result.Second is { } second ? Reduce(second, result) : null,
        Later = [],
        HasWaited = false,
        Leak = null,
    };

    private static RequestOutcome Reduce(RequestOutcome outcome, TrialResult whole)
    {
        return outcome with
        {
            Calls = [.. outcome.Calls.Where(IsVisible)],
            Rows = [.. outcome.Rows.Where(IsOfRequests)],
            Effects = [],
            LateErrors = [],
        };

        // No call names the table that a trigger or a cascade changes.
        bool IsOfRequests(RowChange row)
        {
            ObservedCall[] writers =
                [.. whole.Outcomes().SelectMany(static one => one.Calls).Where(call => TableNames.IsWritten(row.Table, call))];
            return row.Life is null && (writers is [] || writers.Any(IsVisible));
        }
    }

    private static string Describe(ObservedCall call) => call.Protocol switch
    {
        var protocol when protocol == CallProtocol.InMemory => "a call to the InMemory provider",
        { IsSql: true } => "SQL that bypasses EF Core, as with Dapper or ADO.NET",
        { Role: ServerRole.Service } => "an HTTP call",
        var protocol => $"a call to {protocol.Name}",
    };

    private string? ObstacleOfRequest() => finding.Plan switch
    {
        { IsStart: true } => "it occurs while the host starts, and the package tries only requests",
        { IsDirect: true } or { IsHandler: true } => "its test calls a method directly, and the package tries only HTTP requests",
        _ when Calls.Any(static call => call.IsOnKestrel) => "its host runs on Kestrel, and the package needs a TestServer",
        _ when reported.IsMinor => "it is a minor warning, which leaves the data correct",
        _ => null,
    };

    private string? ObstacleOfTrial()
    {
        string? need = finding.Trial switch
        {
            var trial when RealTimeTrials.Include(trial) => null,
            { IsBackground: true, StartsHost: false } => "a fault in background work",
            { State.Table: not null } => "edited rows",
            { State.Kind: not StateKind.Boundary } => "another time, or a backlog of jobs",
            { Hold: not LongHold.None } => "a call that is held until a worker polls or a lease expires",
            { FurtherRequest: not FurtherRequest.None, EndsWithRead: false } => "further requests during the following hour",
            { Kind: OverlapTrial, Part: not CallPart.Request, StartsHost: false } => "an overlap within a single call",
            var trial => $"the fault \"{TrialText.TitleOf(trial)}\"",
        };
        return need is null ? null : $"it needs {need}, which only the simulator provides";
    }

    private string? ObstacleOfCalls()
    {
        RequestOutcome first = finding.Result.First;
        ObservedCall? unreachable = Calls.Any(IsVisible)
            ? first.Calls.FirstOrDefault(static call => call.Fault is not null && !IsVisible(call))
            : first.FaultedCall ?? Calls.FirstOrDefault();
        if (unreachable is not null || !Calls.Any())
        {
            string subject = unreachable is null ? "a request without calls" : Describe(unreachable);
            return $"it concerns {subject}, and the package controls only the calls of a relational provider of EF Core";
        }

        if (finding.Trial.Kind is CallFailureTrial && first.FaultedCall?.Step > first.AnswerStep)
        {
            return "its call fails after the response, and the package does not follow such work";
        }

        // A key that the first execution leaves in Redis, for example, would send all copies down another path.
        return Calls.FirstOrDefault(static call => !IsVisible(call) && Stores(call)) is { } write
            ? $"the request also stores data through {Describe(write)}, which the package may not be able to undo between trials"
            : null;

        static bool Stores(ObservedCall call) =>
            call.Protocol.Role == ServerRole.Cache ? call is { Writes: true, Removes: false } : TableNames.WritesTable(call);
    }

    private string? ObstacleOfVerdict() => finding switch
    {
        { Result.First.HasHostStopped: true } => "it stops the host, which the test still needs",
        _ when finding.Verdict.Harm == Harm.Blockage || finding.Result.Outcomes().Any(static outcome => outcome.IsFatal) =>
            "only virtual time can show that a request hangs, or stays refused",
        _ when Seen is ({ IsMinor: false } or { MayRise: true }) and var seen && IsReported(seen) => null,
        { Result.Leak: not null } => "it is a leak, which only the simulator observes",
        { Verdict.Harm: Harm.LateException } => "its exception occurs after the response, and the package does not follow such work",
        { Verdict.FailsTest: true } => "only the assertions of the test show it, and the package does not repeat them after a trial",
        _ => "it shows only in background work or in calls outside EF Core, such as messages, which the package does not compare",
    };

    private string? ObstacleOfRows()
    {
        bool hasChanges = finding.Plan.References.Any(static one => one.Trial.Partner is null && Reduce(one).First.Rows is not []);
        return hasChanges || RealTimeTrials.ComparesOnlyResponses(finding.Plan.Route, Calls) ? null
            : "its request changes no row, and the package would have nothing to compare";
    }

    // A warning about another table, such as a log, would remain after the repair, or end without it.
    private bool IsReported(RequestVerdict seen) => seen.IsError
        ? seen.Rule == reported.Rule || seen.Cause == reported.Cause
        : seen.Rule == reported.Rule && seen.Tables.SequenceEqual(reported.Tables);
}
