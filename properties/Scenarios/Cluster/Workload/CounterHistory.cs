using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workload;

/// <summary>
/// Checks the values that clients see of a shared counter. Every increment adds one, so increments return distinct values, and no operation
/// sees less than one that completed before it began.
/// </summary>
internal sealed class CounterHistory(World world, string name)
{
    private readonly HashSet<long> _returned = [];
    private long _possible;
    private long _acknowledged;
    private long _seen;

    /// <summary>Returns the lowest value that an operation starting now may see.</summary>
    public long Begin() => _seen;

    /// <summary>Counts an increment that may be applied from now on.</summary>
    public void Sent() => _possible++;

    /// <summary>Takes back an increment that was certainly not applied.</summary>
    public void NotApplied() => _possible--;

    public void Incremented(long floor, long value)
    {
        _acknowledged++;
        if (value <= floor)
        {
            Fail("history.increment-went-back", $"an increment returned {value}, although {floor} had been seen before it began");
        }

        if (!_returned.Add(value))
        {
            Fail("history.increment-twice", $"two increments returned {value}");
        }

        Saw(value);
    }

    public void Read(long floor, long value)
    {
        if (value < floor)
        {
            Fail("history.read-went-back", $"a read returned {value}, although {floor} had been seen before it began");
        }

        Saw(value);
    }

    /// <summary>Checks the counter's value once every operation has ended.</summary>
    public void Audit(long value)
    {
        if (value < _acknowledged || value < _seen)
        {
            Fail(
                "history.acknowledged-write-lost",
                $"it ends at {value}, but {_acknowledged} increments were acknowledged and {_seen} was seen");
        }

        if (value > _possible)
        {
            Fail("history.applied-twice", $"it ends at {value}, but at most {_possible} increments can have been applied");
        }
    }

    private void Saw(long value)
    {
        if (value > _possible)
        {
            Fail("history.applied-twice", $"{value} was seen, but at most {_possible} increments can have been applied");
        }

        _seen = Math.Max(_seen, value);
    }

    private void Fail(string check, string message) => world.Fail(ViolationClass.Safety, check, $"{name}: {message}");
}
