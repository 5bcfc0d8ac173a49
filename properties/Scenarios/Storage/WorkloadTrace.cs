using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Storage;

/// <summary>Adds the promises of a storage component to the trace. They are not part of the hash.</summary>
internal sealed class WorkloadTrace(Machine machine)
{
    /// <summary>Returns null unless the run is recorded, so that the caller formats no text.</summary>
    public static WorkloadTrace? Of(IPlatform platform) =>
        platform is SimulatedPlatform { Machine: { World.Trace.IsRecording: true } machine } ? new WorkloadTrace(machine) : null;

    public void Acknowledged(string what) => machine.World.Trace.Annotate(TraceKind.Client, machine, 0, $"acknowledged as durable: {what}");
}
