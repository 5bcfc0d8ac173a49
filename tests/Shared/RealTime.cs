namespace SimGraph.Tests;

/// <summary>Tests wait for events, not for real time. Only the time limit of the whole test ends a wait that hangs.</summary>
internal static class RealTime
{
    /// <summary><see cref="NoTimeout"/> on a command line.</summary>
    public const string NoLimitArgument = "12h";

    /// <summary>A real-time limit that never expires, for timeouts that are not under test.</summary>
    public static readonly TimeSpan NoTimeout = TimeSpan.FromHours(12);
}
