using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// Checks the values that clients see of a shared counter. Every increment adds one, so increments return distinct values, and no operation
/// sees less than one that completed before it began.
/// </summary>
/// <param name="world">Receives the violations.</param>
/// <param name="property">Returns the counter's name in events, such as <c>#1.count</c>.</param>
/// <param name="clients">Knows which writes the log holds more than once.</param>
internal sealed class CounterHistory(World world, Func<string> property, ClientHistory clients)
{
    private readonly HashSet<long> _returned = [];
    private long _possible;
    private long _acknowledged;
    private Sighting _seen;

    /// <summary>Returns the lowest value that an operation starting now may see.</summary>
    public Sighting Begin() => _seen;

    /// <summary>Counts an increment that may be applied from now on.</summary>
    public void Sent() => _possible++;

    /// <summary>Takes back an increment that was certainly not applied.</summary>
    public void NotApplied() => _possible--;

    public void Incremented(Machine client, Sighting floor, long value)
    {
        _acknowledged++;
        if (value <= floor.Value)
        {
            Fail(
                "history.increment-went-back",
                $"an increment returned {property()} = {value} to {client.Name}, although {floor.Describe(property())}, before it began");
        }

        if (!_returned.Add(value))
        {
            Fail("history.increment-twice", $"a second increment returned {property()} = {value}, now to {client.Name}");
        }

        Saw(client, value);
    }

    public void Read(Machine client, Sighting floor, long value)
    {
        if (value < floor.Value)
        {
            world.Fail(
                ViolationClass.Safety, "history.read-went-back",
                $"a read returned {property()} = {value} to {client.Name}, although {floor.Describe(property())}, before the read began",
                Sighting.ReadRule);
        }

        Saw(client, value);
    }

    /// <summary>Checks the counter's value once every operation has ended.</summary>
    public void Audit(long value)
    {
        if (value < _acknowledged || value < _seen.Value)
        {
            Fail(
                "history.acknowledged-write-lost",
                $"the run ends with {property()} = {value}, but {_acknowledged} increments were acknowledged, and "
                    + _seen.Describe(property()));
        }

        if (value > _possible)
        {
            FailAsTooHigh($"the run ends with {property()} = {value}");
        }
    }

    private void Saw(Machine client, long value)
    {
        if (value > _possible)
        {
            FailAsTooHigh($"{property()} = {value} was returned to {client.Name}");
        }

        _seen = value > _seen.Value ? new Sighting(value, client, world.Now) : _seen;
    }

    private void FailAsTooHigh(string what) => world.Fail(clients.WithRepeats(
        "history.applied-twice",
        $"{what}, but clients have requested only {_possible} increments that can have been applied", property()));

    private void Fail(string check, string message) => world.Fail(ViolationClass.Safety, check, message);
}
