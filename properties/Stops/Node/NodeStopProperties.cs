using SimGraph.Simulation.Stops;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Stops.Node;

public sealed class NodeStopProperties
{
    internal static readonly StopSubject[] Subjects =
        [new ReplicaNodeStops(), new DiscoveryServiceStops()];

    public static TheoryData<string> Names => StopProperties.NamesOf(Subjects);

    [Theory, Nightly("properties")]
    [MemberData(nameof(Names))]
    public void A_stop_at_any_moment_ends_in_time_leaks_nothing_and_completes_every_call(string component) =>
        StopProperties.Check(Subjects, component);
}
