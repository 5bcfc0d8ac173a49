using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedServices;

/// <summary>Returns while some of its work still runs, and some resources are merely open.</summary>
internal static class Leftovers
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    public static async Task LeaveAsync()
    {
        object[] left = [PollAsync(), TickAsync(), AcceptAsync(), StartThread(), StartTimer(), OpenIdleSocket(), SetTimeLimit()];
        await AbandonDelay();
        GC.KeepAlive(left);

        static Task AbandonDelay() => Task.WhenAny(Task.Delay(10), Task.Delay(Minute));
    }

    private static async Task PollAsync() => await Task.Delay(Minute);

    private static async Task TickAsync()
    {
        using var timer = new PeriodicTimer(Minute);
        await timer.WaitForNextTickAsync();
    }

    private static async Task AcceptAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, 80);
        listener.Start();
        using Socket client = await listener.AcceptSocketAsync();
    }

    private static Thread StartThread()
    {
        var thread = new Thread(static () => Thread.Sleep(Minute)) { IsBackground = true };
        thread.Start();
        return thread;
    }

    private static System.Timers.Timer StartTimer()
    {
        var timer = new System.Timers.Timer(Minute) { Enabled = true };
        timer.Elapsed += static (_, _) => Console.WriteLine("tick");
        return timer;
    }

    private static UdpClient OpenIdleSocket() => new(0);

    private static CancellationTokenSource SetTimeLimit() => new(Minute);
}
