using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks that the client history of a run is linearizable.</summary>
internal static class ClientHistoryJudge
{
    private const string Hint =
        "\nLines are those of the file that 'repro' writes with '--history FILE'; 'check --model graph FILE --picture PAGE' draws it.";
    private static readonly JudgeLimits Limits = new() { StepsMax = 300_000, MemoryBytesMax = 64L << 20, ExplanationStepsMax = 2_000_000 };

    public static void Judge(World world, ClientHistory history)
    {
        bool isDecided = HistoryJudge.Judge(world, new GraphModel(), Limits, history.Operations(), history.Times, "line", Hint);
        world.CountPromise("reads and writes are linearizable, as if on one machine", isDecided);
    }
}
