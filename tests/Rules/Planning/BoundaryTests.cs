using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Judging;
using Xunit;

namespace SimGraph.Tests.Rules.Planning;

/// <summary>Seeks the end of a ledger, from which each request takes 2.</summary>
public sealed class BoundaryTests
{
    private const string Taken = "+moves:change=-2";

    private readonly List<CoverageGap> _gaps = [];

    [Theory]
    [InlineData("?count=2", 500, int.MaxValue)]
    [InlineData("?count=2", 900_001, int.MaxValue)]
    [InlineData("?count=2", 1000, 20)]
    [InlineData("", 500, int.MaxValue)]
    public void The_state_of_a_probe_admits_exactly_one_more_request(string query, int sum, int countMax)
    {
        TrialState state = Assert.Single(Probe(query, sum, countMax));

        Assert.InRange(sum - state.Factors().Sum(static factor => 2 * factor), 2, 3);
        Assert.All(state.Factors(), factor => Assert.InRange(2 * factor, 2, countMax));
        Assert.Empty(_gaps);
    }

    [Fact]
    public void A_sum_whose_end_is_too_far_is_reported()
    {
        Assert.Empty(Probe(string.Empty, 900_000, int.MaxValue));
        Assert.Equal([RequestGaps.StateNotReached], _gaps);
    }

    [Fact]
    public void Two_users_meet_at_the_last_item_although_neither_can_repeat_its_request()
    {
        const string Once = "200 parts#1:stock=50>48";
        ObservedCall[] calls = [JudgedRequest.Call("SELECT stock FROM parts"), JudgedRequest.Call("UPDATE parts SET stock = stock - ?")];
        TrialResult both = JudgedRequest.Trial(Once, "200 parts#1:stock=50>46", Reference.Sequence, partner: 0);
        var usual =
            new JudgedRequest(Once) { Twice = "409 parts#1:stock=50>48", Calls = calls, Orders = [both], Role = PartnerRole.OtherUser };
        var choice = new StateChoice(usual.Judge.Expected, usual.Judge.ExpectationOf(0), _gaps.Add);
        TrialState state = Assert.Single(choice.Boundaries(request: null));
        RequestPlan plan = usual.Judge.Expected.Plan;
        var probe = new BoundaryProbe(choice.TrialOf(state), plan);

        probe.Execute((number, factor) => new(state.Repetition(null, plan.Partners, number, factor) is null ? 200 : 409));

        Assert.Equal(
            "with parts.stock set to 2 by SimGraph; one more succeeds, and the next gets 409",
            TrialText.Describe(probe.Conclude(new(200), _gaps.Add).FoundState));
    }

    [Theory]
    [InlineData("stock", "exceeded-limit")]
    [InlineData(null, "exceeded-limit? edited-rows")]
    public void Only_copied_rows_lower_an_error(string? column, string verdict)
    {
        var last = new JudgedRequest("200 parts#1:stock=2>0") { Twice = "409 parts#1:stock=2>0" };
        TrialResult both = JudgedRequest.Overlap("200/200 parts#1:stock=2>-2");
        var state = new TrialState(StateKind.Boundary) { Table = "parts", Column = column };

        Assert.Equal(verdict, last.VerdictOf(both with { Trial = both.Trial with { State = state } }));
    }

    private static ObservedCall[] CallsAt(int sum) =>
    [
        JudgedRequest.Call("SELECT sum(change) FROM moves") with { Answer = FormattableString.Invariant($"1 row: {sum}") },
        JudgedRequest.Call("INSERT INTO moves (change) VALUES (?)"),
    ];

    private List<TrialState> Probe(string query, int sum, int countMax)
    {
        var request = new RequestMessage("POST", $"http://localhost/take{query}", [], string.Empty) { Route = Route.Parse("POST /take") };
        var usual =
            new JudgedRequest($"200 {Taken}") { Twice = $"200 {Taken} {Taken}", Calls = CallsAt(sum), CallsOfSecond = CallsAt(sum - 2) };
        var choice = new StateChoice(usual.Judge.Expected, second: null, _gaps.Add);
        return [.. choice.Boundaries(request).Select(Find).OfType<TrialState>()];

        TrialState? Find(TrialState state)
        {
            int left = sum;
            var probe = new BoundaryProbe(choice.TrialOf(state), usual.Judge.Expected.Plan);
            probe.Execute((number, factor) =>
            {
                string? given = RequestValues.At(state.Repetition(request, [], number, factor) ?? request, "query count");
                int count = int.Parse(given ?? "2", CultureInfo.InvariantCulture);
                return count > Math.Min(left, countMax) ? new(409) : new(200) { Calls = CallsAt(left -= count) };
            });
            return probe.Conclude(new(200) { Calls = CallsAt(sum) }, _gaps.Add).FoundState;
        }
    }
}
