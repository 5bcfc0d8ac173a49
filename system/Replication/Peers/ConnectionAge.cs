namespace SimGraph.Replication.Peers;

/// <summary>
/// The maximum age of a connection. Each connection draws its own, so that connections opened together do not close together.
/// </summary>
internal static class ConnectionAge
{
    private const double Shortest = 0.75;

    /// <summary>A random age between three quarters of the limit and the limit.</summary>
    public static TimeSpan Draw(TimeSpan timeout, Random random) => timeout * (Shortest + ((1 - Shortest) * random.NextDouble()));
}
