using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Storage.Graph;

namespace SimGraph.RealCluster.Work;

/// <summary>
/// The history of a round. An event's time is its position in a total order, assigned under a lock: before a call is made, and after a
/// response arrives. The order therefore matches that of a monotonic clock. Thread-safe.
/// </summary>
internal sealed class SharedHistory
{
    private readonly object _gate = new();
    private readonly ClientHistory _history = new();

    public int Call(int client, GraphAction action)
    {
        lock (_gate)
        {
            return _history.Call(client, action);
        }
    }

    public void Return(int operation, GraphAction answered)
    {
        lock (_gate)
        {
            _history.Return(operation, answered);
        }
    }

    public void Return(int operation, IReadOnlyList<ElementId> nodes)
    {
        lock (_gate)
        {
            _history.Return(operation, nodes);
        }
    }

    public void NotApplied(int operation)
    {
        lock (_gate)
        {
            _history.NotApplied(operation);
        }
    }

    public void GaveUp(int operation)
    {
        lock (_gate)
        {
            _history.GaveUp(operation);
        }
    }

    public void Name(ElementId node, string name)
    {
        lock (_gate)
        {
            _history.Name(node, name);
        }
    }

    /// <summary>Returns the checker's input. Call only after all clients have stopped.</summary>
    public IReadOnlyList<Operation<GraphAction>> Operations() => _history.Operations();

    /// <summary>Returns the history in its file format.</summary>
    public IEnumerable<string> Lines() => _history.Lines();
}
