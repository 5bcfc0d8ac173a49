namespace SimGraph.Rules.Coverage;

/// <summary>A group of trials. Every route gets those of one pass before any gets those of the next.</summary>
internal enum Pass
{
    /// <summary>No trials: only the executions without faults.</summary>
    None,

    /// <summary>A copy overlaps at each call, each call fails, and messages arrive twice. These trials find most defects.</summary>
    First,

    /// <summary>All other single disturbances on one host, such as other routes, workers, delays and cancellations.</summary>
    Second,

    /// <summary>Second switches, new hosts, further states and simultaneous copies.</summary>
    Third,

    /// <summary>The trials that would probably only repeat a known error.</summary>
    Last,
}
