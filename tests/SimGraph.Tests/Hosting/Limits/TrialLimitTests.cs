using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

/// <summary>Exceeds the limits of the states and orders that are selected for a request.</summary>
public sealed class TrialLimitTests
{
    private static readonly ObservedCall Insert = Call("INSERT INTO jobs", CallOwners.Request) with { Writes = true };

    [Fact]
    public void Orders() => LimitAssert.BeginsAboveMax(CheckLimits.Orders, static count => GapsOfOrders(count, usesReplica: false));

    [Fact]
    public void Orders_of_hosts() =>
        LimitAssert.BeginsAboveMax(CheckLimits.OrdersOfHosts, static count => GapsOfOrders(count, usesReplica: true));

    [Fact]
    public void Writes_of_a_start() => LimitAssert.BeginsAboveMax(CheckLimits.StartOverlaps, static count =>
    {
        List<CoverageGap> gaps = [];
        ObservedCall[] calls = [.. Enumerable.Range(0, count).Select(static number => Insert with { Name = $"{number}" })];
        var start = new RequestOutcome(200) { Calls = calls, Rows = [new("jobs", "1")] };
        TrialList.WithOneHost(new(start) { Plan = new() { State = new(StateKind.BeforeStart) }, Report = gaps.Add });
        return gaps;
    });

    [Fact]
    public void Copied_rows() =>
        LimitAssert.BeginsAboveMax(CheckLimits.CopiedRows, static count => GapsOfQuery(count, RowChangeKind.Deleted));

    [Fact]
    public void Waiting_jobs() =>
        LimitAssert.BeginsAboveMax(CheckLimits.WaitingJobs, static count => GapsOfQuery(count, RowChangeKind.Inserted));

    private static ObservedCall Call(string sql, int owner) => new(sql, sql) { Owner = owner, Faults = [MachineFaultKind.Hold] };

    private static List<CoverageGap> GapsOfOrders(int count, bool usesReplica)
    {
        List<CoverageGap> gaps = [];
        var overlap = new RequestTrial(new OverlapTrial()) { UsesReplica = usesReplica };
        ObservedCall other = Insert with { Owner = CallOwners.Other, IsOfReplica = usesReplica };
        ObservedCall held = Insert with { Fault = MachineFaultKind.Hold, ReleaseStep = 0 };
        var result = new TrialResult(overlap, new(200) { Calls = [Insert, held, other, other] }) { IsInjected = true };
        TrialList.After(result, Enumerable.Repeat(overlap with { SecondSwitch = new("earlier", 0) }, count - 1), gaps.Add);
        return gaps;
    }

    private static List<CoverageGap> GapsOfQuery(int limit, RowChangeKind change)
    {
        List<CoverageGap> gaps = [];
        var usual = new RequestOutcome(200)
        {
            Calls = [Insert, Call($"SELECT id FROM jobs LIMIT {limit}", CallOwners.Background)],
            Rows = [new("jobs", "1") { Kind = change }],
        };
        TrialResult[] references = [new(new(Reference.Sequence), usual) { Second = usual }, new(new(new BacklogDelayTrial()), usual)];
        int states = new StateChoice(new(new() { References = references }, partner: null), null, gaps.Add).BeyondLimits([]).Count();
        Assert.Equal(1, states + gaps.Count);
        return gaps;
    }
}
