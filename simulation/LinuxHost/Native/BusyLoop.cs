using SimGraph.Hosting.Native.Processes;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native;

/// <summary>A thread that only polls gets slower, so that a wait of seconds does not cost millions of calls.</summary>
internal static class BusyLoop
{
    private const int InstantRepeats = 100;

    public static async ValueTask SlowDownAsync(SystemCall call)
    {
        if (call.Thread.Repeats > InstantRepeats)
        {
            long pause = Math.Min(call.Thread.Repeats * TimeCalls.Microsecond, (long)StreamSocket.SpinTime.TotalNanoseconds);
            await call.Thread.WaitAsync(null, "the next turn of a busy loop", call.Program.After(pause), isInterruptible: false);
        }
    }
}
