namespace SimGraph.Simulation.Messaging;

/// <summary>
/// Selects the NetMQ quirks that simulated message sockets reproduce, since a program may wrongly rely on better behaviour.
/// </summary>
public sealed record MessagingOptions
{
    /// <summary>Options that match NetMQ's behaviour.</summary>
    public static MessagingOptions Faithful { get; } = new() { GreetingLimit = Timeout.InfiniteTimeSpan, FreesSpaceInSteps = true };

    /// <summary>
    /// How long a peer may take to send its greeting before the connection is closed. <see cref="Timeout.InfiniteTimeSpan"/> matches NetMQ,
    /// which keeps a peer that never greets. Default 10 s.
    /// </summary>
    public TimeSpan GreetingLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Whether a socket at its high-water mark stays full until half that many messages have been removed, and then frees their space all
    /// at once. Default false: each removed message makes room for one more.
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
