using SimGraph.Replication.Fanout.Following;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>
/// Tracks a writer that increments its own counter sequentially. The responses that it received bound the values that any reader may see.
/// </summary>
internal sealed class WriterHistory(World world, string name)
{
    public const string Key = "count";
    private ElementId? _node;
    private long _acknowledged;
    private long _possible;
    private long _lastValue;

    public long Acknowledged => _acknowledged;

    /// <summary>The node that holds the writer's counter; null before it exists.</summary>
    public ElementId? Node
    {
        get => _node;
        set => _node = value;
    }

    /// <summary>The query that reads the counter.</summary>
    public GraphQuery Query => new GetNode(_node ?? default);

    public void Sent() => _possible++;

    public void NotApplied() => _possible--;

    public void Incremented(long value)
    {
        _acknowledged++;
        if (value <= _lastValue)
        {
            Fail("fanout.answer-of-another-write", $"an increment returned {value}, after an earlier one returned {_lastValue}");
        }

        _lastValue = value;
        if (value > _possible)
        {
            Fail("fanout.applied-twice", $"an increment returned {value}, {TooMany()}");
        }
    }

    /// <summary>Returns the counter in a replica's answer, and checks that it does not exceed the increments sent.</summary>
    public long Read(string replica, ReplicaAnswer answer)
    {
        long value = answer.Answer is NodeAnswer { Node: { } node } && node.Properties.TryGet(Key, out PropertyValue count)
            ? count.AsInt64() : 0;
        if (value > _possible)
        {
            Fail("fanout.applied-twice", $"{replica} reads {value}, {TooMany()}");
        }

        return value;
    }

    /// <summary>Checks that a replica that has caught up is missing no acknowledged increment.</summary>
    public void Audit(string replica, long value)
    {
        if (value < _acknowledged)
        {
            Fail("fanout.acknowledged-write-lost", $"{replica} reads {value} at the end, but {_acknowledged} were acknowledged");
        }
    }

    private string TooMany() => $"but only {_possible} increments of #{_node}.{Key} can have been applied: one was applied twice, "
        + "or was applied although it was reported as not applied";

    private void Fail(string check, string message) => world.Fail(ViolationClass.Safety, check, $"{name}: {message}");
}
