using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace;

/// <summary>Follows the faults and events of a run. Unlike a listener, it does not make the run format texts.</summary>
internal interface ITraceObserver
{
    void OnFault(string kind);

    void OnEvent(TraceKind kind, Machine? machine, long first, long second);
}
