namespace SimGraph.Server;

/// <summary>The exit codes of the process.</summary>
internal static class ExitCodes
{
    /// <summary>Stopped on request.</summary>
    public const int Stopped = 0;

    /// <summary>The arguments are invalid.</summary>
    public const int Usage = 1;

    /// <summary>The node failed to start, or failed while running.</summary>
    public const int Failed = 6;

    /// <summary>Interrupted from the keyboard.</summary>
    public const int Interrupted = 130;
}
