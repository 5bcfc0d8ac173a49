using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// No component outlives its stop, whatever it, its peers and its disk were doing, and however many callers stop it. The table in
/// docs/architecture.md has the bound of each one. SIMGRAPH_STOPS_SEED sets the seed and SIMGRAPH_STOPS_FACTOR multiplies the number of
/// stops. <c>simgraph soak</c> supplies its own seeds.
/// </summary>
internal static class StopProperties
{
    private const int StopsEach = 100;

    /// <summary>The trait lets a planted defect name the one component that must fail.</summary>
    public static TheoryData<string> NamesOf(StopSubject[] subjects) => new(
        from subject in subjects
        select new TheoryDataRow<string>(subject.Name) { Traits = { ["case"] = [subject.Name] } });

    public static void Check(StopSubject[] subjects, string component)
    {
        StopSubject subject = subjects.Single(one => one.Name == component);
        var met = new SortedDictionary<string, long>(StringComparer.Ordinal);
        if (SuiteExploration.Current is { } session)
        {
            string method = $"{TestContext.Current.TestClass?.TestClassName}.{TestContext.Current.TestMethod?.MethodName}";
            session.Serve(component, method, seed => Explore(subject, seed, StopsEach, met));
            return;
        }

        if (StopReport.TryReplay(subject))
        {
            return;
        }

        SuiteBatch batch = Explore(subject, TakeSeed(), StopsEach * NightlySettings.Read("SIMGRAPH_STOPS_FACTOR", 1), met);
        Assert.True(batch.Failure is null, $"{component}: {batch.Failure?.Message}");
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{component}: {string.Join(", ", met.Select(state => $"{state.Value} {state.Key}"))}");
        Assert.SkipWhen(MutantTrial.Current is not null, "mutants may keep a state from being reached");
        Assert.All(subject.States, state => Assert.True(met.ContainsKey(state), $"no stop occurred in the state '{state}'"));
    }

    public static ulong TakeSeed() => TestSeed.Take("SIMGRAPH_STOPS_SEED");

    /// <summary>Also counts the states that the component was in when it was stopped.</summary>
    public static SuiteBatch Explore(StopSubject subject, ulong seed, int plans, SortedDictionary<string, long> met)
    {
        var batch = new SuiteBatch(0, TimeSpan.Zero, Failure: null);
        void Count(RunResult result)
        {
            batch = new SuiteBatch(batch.Runs + 1, batch.VirtualTime + result.VirtualTime, Failure: null);
            foreach ((string state, long count) in result.Counters)
            {
                met[state] = met.GetValueOrDefault(state) + count;
            }
        }

        var check = new PropertyCheck<StopPlan>(StopPlan.Among(subject.Faults), plan => StopRun.Run(subject, plan))
        {
            OnResult = Count,
            Trial = MutantTrial.OfPlans,
        };
        if (check.FindFailure(seed, plans) is not (StopPlan smallest, Violation violation))
        {
            return batch;
        }

        string message = StopReport.Of(subject, smallest, violation);
        return batch with { Failure = new SuiteFailure(message, (int)violation.Class, ViolationSignature.Of(violation)) };
    }
}
