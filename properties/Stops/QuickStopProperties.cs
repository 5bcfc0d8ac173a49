using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// The <see cref="StopProperties"/> of every component with a few plans, for the quick tier. The nightly job has more plans, and demands
/// that they reach each state of the component.
/// </summary>
public sealed class QuickStopProperties
{
    private const int Plans = 15;

    internal static readonly StopSubject[] Subjects =
    [
        .. Clients.ClientsStopProperties.Subjects, .. Copies.CopiesStopProperties.Subjects, .. Node.NodeStopProperties.Subjects,
        .. Queries.QueriesStopProperties.Subjects, .. Services.ServicesStopProperties.Subjects, .. Storage.StorageStopProperties.Subjects,
    ];

    public static TheoryData<string> Components => StopProperties.NamesOf(Subjects);

    [Theory]
    [MemberData(nameof(Components))]
    public void No_task_outlives_Stop(string component)
    {
        Assert.SkipWhen(SuiteExploration.Current is not null, "a soak session explores each component through its nightly test");
        StopSubject subject = Subjects.Single(one => one.Name == component);
        if (StopReport.TryReplay(subject))
        {
            return;
        }

        SuiteBatch batch = StopProperties.Explore(subject, StopProperties.TakeSeed(), Plans, met: []);

        Assert.True(batch.Failure is null, $"{component}: {batch.Failure?.Message}");
        Assert.Equal(Plans, batch.Runs);
    }
}
