using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Judging;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Rows;
using SimGraph.Simulation.Faults;

namespace SimGraph.Tests.Hosting.Judging;

/// <summary>
/// Builds trials from text. An outcome is a status, or two with a slash, and then its changes: <c>+table:column=value,...</c>,
/// <c>table#key:column=old>new</c>, <c>-table#key</c>, <c>/path</c> for a call, <c>@queue</c> for a message, or <c>?</c> for
/// unknown rows.
/// </summary>
internal sealed record JudgedRequest(string Once)
{
    public string Route { get; init; } = "POST /checkout";

    /// <summary>The second execution without a fault, if it differs.</summary>
    public string? Again { get; init; }

    public string? Twice { get; init; }

    public bool IsDirect { get; init; }

    public IReadOnlyList<ObservedCall> Calls { get; init; } = [];

    public IReadOnlyList<TrialResult> Orders { get; init; } = [];

    public IReadOnlyList<string> Accepted { get; init; } = [];

    public RequestJudge Judge
    {
        get
        {
            var once = new TrialResult(new(TrialKind.Once), Outcome(Once) with { Calls = Calls });
            var twice = new TrialResult(new(TrialKind.Sequence), Outcome(Again ?? Once)) { Second = Outcome(Twice ?? Once) };
            RequestMessage partner = new("POST", "http://localhost/cancel", [], string.Empty) { Route = "POST /cancel" };
            return new RequestJudge(Route, IsDirect ? [once] : [once, twice, .. Orders], IsDirect, [partner], Accepted);
        }
    }

    public static TrialResult Trial(string first, string? second = null, TrialKind? kind = null, int? partner = null) =>
        new(kind is { } known ? new(known) { Partner = partner } : new(MachineFaultKind.RequestLost), Outcome(first))
        {
            HasStruck = true, Second = second is null ? null : Outcome(second),
        };

    public static TrialResult At(TrialResult trial, ObservedCall call) => trial with
    {
        Trial = trial.Trial with { Call = call.Name, IsBackground = call.Owner == CallOwners.Background },
        First = trial.First with { Calls = [call with { Fault = MachineFaultKind.RequestLost }] },
    };

    public static ObservedCall Call(string name, ServerRole kind = ServerRole.Database, int owner = CallOwners.Request) => new(name, name)
    {
        Protocol = new("server", kind) { HasRows = kind == ServerRole.Database },
        Owner = owner, Writes = name.Split(' ')[0] is not ("GET" or "SELECT"), Effect = kind == ServerRole.Service ? name : null,
    };

    /// <summary>Returns "sound", the name of an error, or that of a warning with a question mark.</summary>
    public string VerdictOf(TrialResult trial, string? testFailure = null) =>
        Judge.Judge(trial, testFailure) is { } verdict ? verdict.Name + (verdict.IsError ? null : "?") : "sound";

    private static RequestOutcome Outcome(string text)
    {
        string[] words = text.Split(' ');
        int[] statuses = Array.ConvertAll(words[0].Split('/'), int.Parse);
        return new RequestOutcome(statuses[0])
        {
            OtherStatus = statuses is [_, var other] ? other : null,
            Effects = [.. words.Where(static word => word[0] is '/' or '@')
                .Select(static word => word is ['@', .. var queue] ? $"publish {queue}" : $"POST {word}")],
            Rows = [.. words.Skip(1).Where(static word => word[0] is not ('/' or '@')).Select(Row)],
        };
    }

    private static RowChange Row(string text)
    {
        string[] parts = text.TrimStart('+', '-').Split(':', 2);
        string[] name = parts[0].Split('#');
        return new RowChange(name[0], name.ElementAtOrDefault(1) ?? string.Empty)
        {
            Kind = text[0] switch
            {
                '+' => RowChangeKind.Inserted,
                '-' => RowChangeKind.Deleted,
                '?' => RowChangeKind.Unknown,
                _ => RowChangeKind.Updated,
            },
            Columns = [.. parts.Skip(1).SelectMany(static list => list.Split(',')).Select(static column => column.Split('=', '>'))
                .Select(static one => new ColumnChange(one[0], one.Length > 2 ? one[1] : null, one[^1]) { IsSerial = one[0] == "id" })],
        };
    }
}
