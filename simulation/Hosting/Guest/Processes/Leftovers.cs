using SimGraph.Hosting.Guest.Threads;
using SimGraph.Hosting.Guest.Verdicts;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Processes;

/// <summary>Finds the resources that a program still holds when <c>Main</c> returns. They would leak in a longer-lived process.</summary>
internal static class Leftovers
{
    // The runtime's thread that serves all sockets of a process. It never ends.
    private const string SocketThread = ".NET Sockets";

    // Ends some time after its watcher is disposed. A watcher that is not disposed is reported as a descriptor.
    private const string WatcherThread = ".NET File Watcher";

    // Ends some time after its last registered wait.
    private const string WaitThread = ".NET TP Wait";

    private const string PoolFrame = "System.Net.Http.HttpConnectionPool.";

    /// <summary>Describes each leak and its origin. What an <c>HttpClient</c> keeps for later requests is not a leak.</summary>
    public static IReadOnlyList<Leftover> Of(HostedProcess process, IEnumerable<HostedThread> started)
    {
        nint[] idle = [.. process.Activity.Pools.Idle()];

        // Each connection attempt of a pool has one time limit, and one socket that is connecting or in its TLS handshake.
        int attempts = process.Activity.Pools.CountAttempts();
        nint[] pooled =
        [
            .. idle,
            .. process.Descriptors.Describe()
                .Where(open => !idle.Contains(open.Number) && open.Origin?.Contains(PoolFrame, StringComparison.Ordinal) == true)
                .Select(static open => open.Number)
                .OrderByDescending(number => process.Descriptors.Socket(number) is TcpSocket { IsConnecting: true })
                .ThenByDescending(static number => number).Take(attempts),
        ];
        (Delegate Callback, object? State)[] timers =
            [.. CoreLibrary.TimersOf(process.Processor).Where(static timer => !PooledConnections.IsMaintenance(timer.Callback))];
        return
        [
            .. started.Where(static thread => !thread.HasEnded && thread.Name is not (SocketThread or WatcherThread or WaitThread))
                .Select(static thread => With("thread", $"thread '{thread.Name}' runs", thread.Origin)),
            .. process.Descriptors.Describe().Where(open => !pooled.Contains(open.Number))
                .Select(open => With(TypeOf(process, open.Number), $"{open.What} is open", open.Origin)),
            .. process.Mappings.Views.Select(static view => new Leftover("view", $"a view of file /{view.File.Path} is mapped")),
            .. timers.Where(static timer => timer.State is not CancellationTokenSource)
                .Concat(timers.Where(static timer => timer.State is CancellationTokenSource).Skip(attempts))
                .Select(static timer => Describe(timer.Callback, timer.State)),
        ];
    }

    private static string TypeOf(HostedProcess process, nint descriptor) =>
        process.Descriptors.Socket(descriptor) is not null ? "socket"
        : process.Descriptors.Watcher(descriptor) is not null ? "watcher" : "file";

    private static Leftover Describe(Delegate callback, object? state) => state switch
    {
        Task delay when AsyncStack.Of(delay).ToList() is { Count: > 0 } methods => With(
            "delay", "a task waits for a time", string.Join(Environment.NewLine, methods.Select(static method => $"   in {method}"))),
        Task => new("delay", "Task.Delay that is not awaited"),
        CancellationTokenSource => new("timer", "a CancellationTokenSource with a time limit is not disposed"),
        _ => new("timer", $"a timer calls {CallSites.NameOf(callback.Method)}"),
    };

    private static Leftover With(string type, string what, string? origin) =>
        new(type, string.IsNullOrEmpty(origin) ? what : $"{what}{Environment.NewLine}{origin}");
}
