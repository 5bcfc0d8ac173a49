namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>The timeout of a wait that may take several attempts, on the clock of the calling thread's machine.</summary>
internal readonly struct WaitLimit(int milliseconds)
{
    private readonly long _start = Now;

    /// <summary>The remaining milliseconds; negative if there is no timeout.</summary>
    public int Left => milliseconds < 0 ? milliseconds : (int)Math.Max(0, milliseconds - ((Now - _start) / TimeSpan.TicksPerMillisecond));

    private static long Now => ThreadControl.Self!.Process!.Machine.Clock.MonotonicTicks;
}
