using System.Numerics;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Limits the pauses before one access of a data race, which a loop may reach millions of times.</summary>
/// <param name="count">The number of pauses. Half of them are at the first arrivals, and the others at growing distances.</param>
internal sealed class PauseLimit(int count)
{
    private long _arrivals;
    private int _pauses;

    public bool TryTake() => (++_arrivals <= count / 2 || BitOperations.IsPow2(_arrivals)) && _pauses++ < count;
}
