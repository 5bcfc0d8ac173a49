using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn;

/// <summary>The guest calls this class by reflection, once for each simulated process.</summary>
internal static class EntryPoint
{
    public static StandInCalls Create(StandInReports reports) =>
        new(StandIn.Begin, new StandIn(reports).End, StandIn.ConnectionStringFor);
}
