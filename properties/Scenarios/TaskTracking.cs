namespace SimGraph.Properties;

/// <summary>
/// Selects the runs of the database that follow every .NET task. Analyzers already refuse an unawaited call in the database, and the stop
/// properties track every run, so its long campaigns pay for that check only in a sample.
/// </summary>
internal static class TaskTracking
{
    // Tracking slows all threads of the process while it is on, so the sample consists of consecutive seeds.
    public static bool IsOn(ulong seed) => seed % 256 < 16;
}
