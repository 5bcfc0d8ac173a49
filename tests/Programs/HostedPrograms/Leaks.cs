using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace SimGraph.HostedPrograms;

/// <summary>
/// A service that stops on SIGTERM and may leak a resource. It runs only in the simulator, so its waits take virtual time.
/// </summary>
internal static class Leaks
{
    public static async Task<int> ServeAsync(string leak)
    {
        var stop = new TaskCompletionSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stop.TrySetResult();
        });
        object left = leak switch
        {
            "task" => PollAsync(),
            "timer" => new Timer(static _ => Console.WriteLine("tick"), null, 60_000, 60_000),
            "socket" => Listen(),
            "thread" => StartThread(),
            _ => leak,
        };
        await stop.Task;
        GC.KeepAlive(left);
        return 0;
    }

    private static async Task PollAsync()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(10));
        }
    }

    private static Socket Listen()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Any, 80));
        socket.Listen();
        return socket;
    }

    private static Thread StartThread()
    {
        var thread = new Thread(static () => Thread.Sleep(Timeout.Infinite)) { IsBackground = true, Name = "watcher" };
        thread.Start();
        return thread;
    }
}
