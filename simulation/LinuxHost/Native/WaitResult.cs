namespace SimGraph.Hosting.Native;

/// <summary>Why a blocked thread continues.</summary>
internal enum WaitResult
{
    Ready,
    TimedOut,

    /// <summary>A signal has arrived, or the thread has ended.</summary>
    Interrupted,
}
