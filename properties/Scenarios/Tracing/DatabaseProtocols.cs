using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Tracing;

/// <summary>The protocols of docs/database/wire-format.md, for reports and pages.</summary>
internal static class DatabaseProtocols
{
    public static IReadOnlyList<IProtocol> All { get; } = [new FrameProtocol(), new FanoutProtocol()];
}
