using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>Requests and trials in other states and orders, in the notation of <see cref="JudgedRequest"/>.</summary>
internal static class StateExamples
{
    public const string Oversold = "200/200 stock#1:count=1>-1", Placed = "+orders:paid=f", Both = "+jobs +jobs /mails /mails";

    private static readonly ObservedCall Page = Call("SELECT id FROM files LIMIT 3 OFFSET 0");
    private static readonly ObservedCall Send = Call("POST /mails", ServerRole.Service, CallOwners.Background);

    public static JudgedRequest LastItem => new("200 stock#1:count=1>0") { Twice = "409 stock#1:count=1>0" };

    public static JudgedRequest Purge => new("200 -files#1");

    public static JudgedRequest Refund => new("200 stock#1:count=5>8") { Twice = "200 stock#1:count=5>11", Route = "DELETE /orders" };

    public static JudgedRequest Mailing => new("200 +jobs /mails")
    {
        Twice = $"200 {Both}", Calls = [Send], Orders = [Trial($"200/200 {Both}", kind: new BacklogDelayTrial())],
    };

    public static JudgedRequest Placing => new($"202 {Placed}")
    {
        Role = PartnerRole.Successor,
        Orders = [.. Enumerable.Range(0, 2).Select(static _ => Trial($"202 {Placed}", "202 +orders:paid=t", Reference.Sequence, 0))],
    };

    public static JudgedRequest Profile => new("200 ~ann")
    {
        Role = PartnerRole.OtherUser,
        Orders = [Trial("200 ~ann", "200 ~bob", Reference.Sequence, 0), Trial("200 ~bob", "200 ~ann", Reference.PartnerFirst, 0)],
    };

    public static TrialResult AtBoundary(string both, int refusal = 409, string? edited = null) =>
        In(new(StateKind.Boundary) { Refusal = refusal, Table = edited }, Overlap(both));

    public static TrialResult Probe(StateKind kind, string first, string? second = null) =>
        In(new(kind), Trial(first, second, new UndisturbedTrial()));

    public static TrialResult Held(LongHold hold, string both) => Overlap(both) with { Trial = new(new OverlapTrial()) { Hold = hold } };

    public static TrialResult Swap(string early, string both) =>
        Trial(early, both) with { Trial = new(new UndisturbedTrial()) { Partner = 0, IsOfPartner = true } };

    public static TrialResult Repeated(string both) => Trial(Refund.Once, both, new RepetitionTrial());

    /// <summary>The worker is held at its second write, or at its first.</summary>
    public static TrialResult DuringJob(string both, bool hasClaimed)
    {
        TrialResult trial = At(Overlap(both), Send);
        ObservedCall claim = Call(hasClaimed ? "UPDATE jobs" : "SELECT FROM jobs", owner: CallOwners.Background);
        return trial with { First = trial.First with { Calls = [claim, .. trial.First.Calls] } };
    }

    /// <summary>The request of <see cref="Purge"/> finds three copies. Those that it leaves count as inserted.</summary>
    public static TrialResult WithCopies(string outcome, int pages)
    {
        var state = new TrialState(StateKind.ManyRows) { Table = "files", Count = 3, IsRowOfRequest = true };
        TrialResult trial = In(state, Probe(state.Kind, outcome));
        return trial with
        {
            First = trial.First with { Calls = [.. Enumerable.Range(0, pages).Select(static page => Page with { Answer = $"{page}" })] },
            CopiedRows = Trial("200 +files#2 +files#3 +files#4").First.Rows,
        };
    }

    /// <summary>A call has a token that was issued for an hour.</summary>
    public static TrialResult WithToken(int ageMinutes, bool isRefused = false)
    {
        TrialResult trial = Probe(StateKind.Later, "200");
        ObservedCall call = Call("GET /users") with { SentToken = 7, At = TimeSpan.FromMinutes(ageMinutes), IsError = isRefused };
        return trial with { First = trial.First with { Calls = [call], Tokens = [new(7, TimeSpan.FromHours(1))] } };
    }

    private static TrialResult In(TrialState state, TrialResult trial) => trial with { Trial = trial.Trial with { State = state } };
}
