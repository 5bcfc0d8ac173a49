using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Storage.Log;

namespace SimGraph.Coyote.Tests.Zoom.Log;

/// <summary>A replayed call, with its timing and outcome.</summary>
internal sealed class MadeCall(ZoomCall asked)
{
    /// <summary>The call as recorded in the simulation run.</summary>
    internal ZoomCall Asked => asked;

    /// <summary>The appended batch. An entry whose index the log assigns has index 0.</summary>
    internal LogBatch? Batch { get; init; }

    /// <summary>The logical time just before the call.</summary>
    internal required int Begun { get; init; }

    /// <summary>The logical time at which the synchronous part returned. The order of calls is fixed by then.</summary>
    internal int Returned { get; set; }

    /// <summary>The logical time at which the call completed.</summary>
    internal int Answered { get; set; }

    internal CallEnd End { get; set; }

    /// <summary>The error message, if the log failed.</summary>
    internal string? Failure { get; set; }

    /// <summary>The index that the log assigned to the entry.</summary>
    internal ulong Index { get; set; }
}
