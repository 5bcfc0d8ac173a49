namespace SimGraph.Simulation.Interception.Threads;

/// <summary>How long a preempted thread lets others run.</summary>
internal enum StallLength
{
    /// <summary>For a few steps, so that it continues in the middle of their work.</summary>
    Steps,

    /// <summary>Until nothing else can happen at this moment.</summary>
    Moment,

    /// <summary>Also through the events of the next 0.1 ms.</summary>
    NearEvents,

    /// <summary>Also through all events for which stalls have time left.</summary>
    Events,

    /// <summary>Until the answer to the request that its step has sent has been read.</summary>
    Answer,
}
