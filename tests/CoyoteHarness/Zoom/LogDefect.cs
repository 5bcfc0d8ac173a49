namespace SimGraph.Coyote.Tests.Zoom.Log;

/// <summary>The defects that can be planted in a log.</summary>
internal enum LogDefect
{
    /// <summary>While stopping, the log acknowledges appends without writing them.</summary>
    ForgetsWhileItStops,

    /// <summary>The stop returns immediately.</summary>
    StopDoesNotWait,

    /// <summary>An append to a stopped log never completes.</summary>
    HangsAfterStop,

    /// <summary>The log writes a batch but reports it as refused.</summary>
    KeepsWhatItRefused,
}
