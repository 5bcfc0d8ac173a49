namespace SimGraph.Tests;

/// <summary>Tests wait for events, not for real time. Only the time limit of the whole test ends a wait that hangs.</summary>
internal static class RealTime
{
    /// <summary><see cref="NoLimit"/> on a command line.</summary>
    public const string NoLimitArgument = "12h";

    /// <summary>The value for a limit in real time that is not the subject of a test, and so must never expire.</summary>
    public static readonly TimeSpan NoLimit = TimeSpan.FromHours(12);
}
