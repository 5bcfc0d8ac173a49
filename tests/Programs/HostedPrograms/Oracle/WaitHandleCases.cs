using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

internal static class WaitHandleCases
{
    public static void EventsAndSemaphores()
    {
        using AutoResetEvent automatic = new(true), other = new(false);
        using var manual = new ManualResetEvent(true);
        using var semaphore = new Semaphore(1, 2);
        Print("events", () => (automatic.WaitOne(0), automatic.WaitOne(1), manual.WaitOne(0), manual.WaitOne(0)));
        Print("any", () => (WaitHandle.WaitAny([other, semaphore, manual]), WaitHandle.WaitAny([other, semaphore], 1)));
        automatic.Set();
        Print("all", () => (WaitHandle.WaitAll([automatic, other], 1), automatic.WaitOne(0)));
        Print("release", () => semaphore.Release(2));
        Print("release too many", () => semaphore.Release());
        Print("twice in a list", () => WaitHandle.WaitAll([manual, manual]));
        other.Dispose();
        Print("disposed", () => other.WaitOne(0));
    }

    public static void MonitorsPassASignal()
    {
        object gate = new();
        Print("pulse without the lock", () => Monitor.Pulse(gate));
        var thread = new Thread(() =>
        {
            lock (gate)
            {
                Monitor.Pulse(gate);
            }
        });
        lock (gate)
        {
            Print("timeout", () => (Monitor.Wait(gate, 1), Monitor.IsEntered(gate)));
            thread.Start();
            Print("pulsed", () => Monitor.Wait(gate));
        }

        thread.Join();
    }
}
