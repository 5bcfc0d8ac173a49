using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Strategies;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// Two callers stop a small component at once, in every schedule with at most two preemptions. The seed and the moment are fixed, and there
/// is no fault: <see cref="StopProperties"/> samples those. The moment is early, because the number of schedules grows with the square of
/// the length of the run.
/// </summary>
public sealed class StopScheduleTests
{
    private const int Preemptions = 2;

    private static readonly (StopSubject Subject, int Milliseconds, string State)[] Stops =
    [
        (new WorkerPoolStops(), 5, "working"),
        (new ChangeFeedStops(), 5, "telling"),
        (new WriteAheadLogStops(), 5, "appending"),
        (new VectorIndexStops(), 5, "building"),
        (new MessageServerStops(), 40, "answering"),
        (new ConnectionRaceStops(), 5, "running"),
        (new ImportStops(), 5, "running"),
        (new ExportStops(), 5, "exporting"),
        (new LsmTreeStops(), 5, "compacting"),
        (new AuditLogStops(), 5, "writing"),
        (new KeyValueStoreStops(), 5, "writing"),
    ];

    public static TheoryData<string> SmallComponents => new(
        from stop in Stops
        select NightlyAttribute.MarkIf(stop.Subject is not ChangeFeedStops, "properties", new TheoryDataRow<string>(stop.Subject.Name)));

    [Theory]
    [MemberData(nameof(SmallComponents))]
    public void A_stop_keeps_its_promises_in_every_schedule_with_two_preemptions(string component)
    {
        Assert.SkipWhen(SuiteExploration.Current is not null, "a soak session starts every test to list it, and this one takes no seeds");
        (StopSubject subject, int milliseconds, string state) = Stops.Single(stop => stop.Subject.Name == component);
        TimeSpan moment = TimeSpan.FromMilliseconds(milliseconds) / subject.Pace;
        var plan = new StopPlan(Seed: 1, Variant: 0, moment, StopFault.None, TimeSpan.Zero, TimeSpan.Zero, Stops: 2, TimeSpan.Zero);

        ScheduleCoverage coverage = SimulationTest.RunSchedules(new StopScenario(subject, plan), Preemptions, time: RealTime.NoTimeout);

        // RunSchedules fails unless it finishes the bound. The replay of one schedule has none.
        Assert.True(coverage.Bound is null or Preemptions);
        Assert.Contains(state, StopRun.Run(subject, plan).Counters.Keys);
    }
}
