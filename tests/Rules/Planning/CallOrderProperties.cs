using FsCheck;
using FsCheck.Fluent;
using FsCheck.Xunit;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Rules.Planning;

/// <summary>Compares the orders that a search tries with all orders, on generated <see cref="ModelRequests"/>.</summary>
public sealed class CallOrderProperties
{
    private const int CallsMax = 6;

    // The limit of loops leaves orders out, and says so.
    private static Gen<string> Requests =>
        from length in Gen.Choose(1, CallsMax - 1)
        from steps in Gen.Elements("Ra", "Rb", "Rc", "Sa", "Sb", "Wa", "Wb", "Wc").ArrayOf(length)
        where steps.CountBy(static step => step.Replace('S', 'R')).All(static same => same.Value <= CheckLimits.LoopRounds.Max)
        from commit in Gen.Elements(string.Empty, " C")
        select string.Join(' ', steps) + commit;

    [Property(MaxTest = 1000)]
    public Property The_reduced_orders_have_all_outcomes() => Prop.ForAll(Requests.ToArbitrary(), Requests.ToArbitrary(), static (a, b) =>
    {
        IEnumerable<string> all =
            from partnerBegins in (bool[])[false, true]
            from first in Enumerable.Range(0, CallsMax + 1)
            from second in Enumerable.Range(0, CallsMax + 1)
            select new ModelRequests(a, b).Run(partnerBegins, first, second).Result;

        Assert.Equal(all.Distinct().Order(StringComparer.Ordinal), Search(a, b).Distinct().Order(StringComparer.Ordinal));
    });

    // Only the first actor can begin here, so the orders in which the second one would have to must come from a second switch.
    [Property(MaxTest = 1000)]
    public Property A_request_and_a_worker_or_a_starting_host_have_all_outcomes()
    {
        Gen<RequestTrial> pairs = Gen.Elements<RequestTrial>(
            new RequestTrial(new OverlapTrial()) { IsBackground = true },
            new RequestTrial(new DelayTrial()) { Hold = LongHold.Period },
            new RequestTrial(new DelayTrial()) { UsesReplica = true });
        return Prop.ForAll(Requests.ToArbitrary(), Requests.ToArbitrary(), pairs.ToArbitrary(), static (a, b, roles) =>
        {
            ModelRequests Run(int first, int second) => new ModelRequests(a, b, roles).Run(partnerBegins: false, first, second);
            RequestTrial last = new TrialSelection(Run(CallsMax, CallsMax).Outcome).At(roles.Owner, roles.Kind)[^1];
            List<string> tried = Derive([roles with { Call = last.Call, Occurrence = last.Occurrence }], () => new(a, b, roles));

            IEnumerable<string> all =
                from first in Enumerable.Range(0, CallsMax + 1) from second in Enumerable.Range(0, CallsMax + 1) select Run(first, second)
                    .Result;
            Assert.Empty(all.Except([Run(0, 0).Result, Run(0, CallsMax).Result, .. tried]));
        });
    }

    [Theory]
    [InlineData("Ra Wa Ra", "Rb Wb Rb", 0)]
    [InlineData("Ra Ra Ra", "Ra Ra Ra", 0)]
    [InlineData("Ra Rb Wa", "Ra Rc Rc Wa", 1)]
    [InlineData("Wa Rb Wa", "Wa Rc Rc Wa", 3)]
    public void Calls_that_commute_add_no_order(string request, string partner, int derived)
    {
        const int Sequences = 2, HoldsOfRequest = 3;

        Assert.Equal(Sequences + HoldsOfRequest + derived, Search(request, partner).Count);
    }

    /// <summary>Returns the outcomes of both sequences, and of each trial.</summary>
    private static List<string> Search(string request, string partner)
    {
        ModelRequests usual = new ModelRequests(request, partner).Run(partnerBegins: false, CallsMax, CallsMax);
        ModelRequests opposite = new ModelRequests(request, partner).Run(partnerBegins: true, CallsMax, CallsMax);
        var reference = new TrialResult(new(Reference.PartnerFirst) { Partner = 0 }, opposite.Outcome) { Second = opposite.Outcome };
        var selection = new TrialSelection(usual.Outcome) { Pairs = [new(0) { PartnerFirst = (reference.First, reference.Second!) }] };
        IEnumerable<RequestTrial> listed = TrialList.WithOneHost(selection).Where(static trial => trial.Partner is not null);
        return [usual.Result, opposite.Result, .. Derive(listed, () => new(request, partner))];
    }

    /// <summary>Returns the outcomes of some trials, and of all that follow from them.</summary>
    private static List<string> Derive(IEnumerable<RequestTrial> listed, Func<ModelRequests> create)
    {
        Queue<RequestTrial> trials = new(listed);
        List<string> results = [];
        while (trials.TryDequeue(out RequestTrial? trial))
        {
            ModelRequests run = create().Run(trial);
            results.Add(run.Result);
            CallOrders.After(new TrialResult(trial, run.Outcome) { IsInjected = true }).ToList().ForEach(trials.Enqueue);
        }

        return results;
    }
}
