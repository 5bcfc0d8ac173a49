using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// Checks a register to which one client writes increasing values. A read must not return less than any value seen before it began.
/// </summary>
internal sealed class RegisterHistory(World world, Func<string> property)
{
    private long _sent;
    private Sighting _seen;

    public Sighting Begin() => _seen;

    /// <summary>The value of the next write.</summary>
    public long Next() => ++_sent;

    /// <summary>Checks a value that a client has received, or the final value if there is no client.</summary>
    public void Saw(Machine? client, Sighting floor, long value)
    {
        if (value < floor.Value || value > _sent)
        {
            world.Fail(
                ViolationClass.Safety, "history.register-went-back",
                $"a read returned {property()} = {value} {(client is null ? "at the end" : $"to {client.Name}")}, although "
                    + (value > _sent ? $"{_sent} is the last value sent"
                        : $"{floor.Describe(property())}, before the read began"),
                client is null || value > _sent ? null : Sighting.ReadRule);
        }

        _seen = value > _seen.Value ? new Sighting(value, client, world.Now) : _seen;
    }

    public void Audit(long value) => Saw(null, _seen, value);
}
