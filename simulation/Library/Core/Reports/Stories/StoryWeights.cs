namespace SimGraph.Simulation.Reports.Stories;

/// <summary>The scale on which all items of a story compete.</summary>
internal static class StoryWeights
{
    /// <summary>A successful request, a span, or a fault that affected nothing.</summary>
    public const double Background = 0.5;

    /// <summary>An ordinary log line, or a fault that only delays or splits messages.</summary>
    public const double Detail = 1.2;

    /// <summary>An operation of a client, an error in a log, or a failed request or connection.</summary>
    public const double Notable = 2;

    /// <summary>A fault, or a new leader.</summary>
    public const double Fault = 3;

    /// <summary>Lost data, a failed task, or a hint of the simulator.</summary>
    public const double Severe = 6;

    /// <summary>Added for a distinctive value that the violation names.</summary>
    public const double Mention = 5;

    /// <summary>Added for the last item in the causal chain of the violation.</summary>
    public const double Cause = 4;

    /// <summary>Added for a suspicious pattern of requests.</summary>
    public const double Pattern = 5;
}
