namespace SimGraph.Simulation.Messaging;

/// <summary>What simulated message sockets do as NetMQ does, where a program may rely on something better.</summary>
public sealed record MessagingOptions
{
    /// <summary>Like NetMQ.</summary>
    public static MessagingOptions Faithful { get; } = new() { GreetingLimit = Timeout.InfiniteTimeSpan, FreesSpaceInSteps = true };

    /// <summary>
    /// How long a connection may take to greet before it is closed; <see cref="Timeout.InfiniteTimeSpan"/> as with NetMQ, which keeps a
    /// peer that never does. Default 10 s.
    /// </summary>
    public TimeSpan GreetingLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Whether a socket at its high-water mark stays full until half of the mark has been taken, and then has room for so many at once.
    /// Default false: each message
    /// that is taken makes room for one.
    /// </summary>
    public bool FreesSpaceInSteps { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        if (GreetingLimit != Timeout.InfiniteTimeSpan)
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(GreetingLimit, TimeSpan.Zero);
        }
    }
}
