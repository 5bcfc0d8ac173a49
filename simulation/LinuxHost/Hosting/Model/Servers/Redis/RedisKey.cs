using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>A key at one moment.</summary>
/// <param name="Database">The number of its database.</param>
/// <param name="Name">Its name.</param>
/// <param name="Digest">Identifies its value.</param>
/// <param name="Milliseconds">Its time to live; null if it has none.</param>
internal sealed record RedisKey(string Database, string Name, string Digest, long? Milliseconds)
{
    public (string Database, string Name) Place => (Database, Name);

    // The bounds avoid round times, whose keys would change their class within a trial.
    public KeyLife Life => (Milliseconds / TimeSpan.MillisecondsPerMinute) switch
    {
        null => KeyLife.Permanent,
        < 7 => KeyLife.Brief,
        < 21 * TimeSpan.MinutesPerHour => KeyLife.Hours,
        _ => KeyLife.Days,
    };
}
