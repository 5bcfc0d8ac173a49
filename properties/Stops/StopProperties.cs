using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// No component outlives its stop: whatever it was doing, whatever its peers and its disk were doing, however many called for it. The
/// table of docs/architecture.md has a row for each. SIMGRAPH_STOPS_SEED and SIMGRAPH_STOPS_FACTOR change the stops and multiply them, for
/// nightly runs.
/// </summary>
internal static class StopProperties
{
    private const int StopsEach = 100;

    public static TheoryData<string> NamesOf(StopSubject[] subjects) => [.. subjects.Select(static subject => subject.Name)];

    public static void Check(StopSubject[] subjects, string component)
    {
        StopSubject subject = subjects.Single(one => one.Name == component);
        var met = new SortedDictionary<string, long>(StringComparer.Ordinal);
        FsCheck.Check.One(
            Config.QuickThrowOnFailure.WithQuietOnSuccess(true)
                .WithMaxTest(StopsEach * NightlySettings.Read("SIMGRAPH_STOPS_FACTOR", 1))
                .WithReplay((ulong)NightlySettings.Read("SIMGRAPH_STOPS_SEED", 20_260_101), 1),
            Prop.ForAll(StopPlan.Among(subject.Faults), plan =>
            {
                RunResult result = StopRun.Run(subject, plan);
                Assert.True(result.Violation is null, $"{component}, {plan}: {result.Violation}");
                foreach ((string state, long count) in result.Counters)
                {
                    met[state] = met.GetValueOrDefault(state) + count;
                }
            }));
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{component}: {string.Join(", ", met.Select(state => $"{state.Value} {state.Key}"))}");
        Assert.All(subject.States, state => Assert.True(met.ContainsKey(state), $"no stop met it {state}"));
    }
}
