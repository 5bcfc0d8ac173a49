using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.FaultWitness;

/// <summary>
/// Uses its disk, clock and network, and reports each symptom of a fault as one word. The same code runs in scenarios and as a hosted
/// program. The machine <c>a</c> is a server, <c>b</c> is its peer, and <c>m</c> is a client that ends after <see cref="Seconds"/>.
/// </summary>
internal sealed class Witness(IPlatform platform, Action<string> report)
{
    public const int Seconds = 12;

    private const int AnswerBytes = 1_000;
    private const int PageBytes = 4_096;
    private const int CallPort = 7_001;
    private const int HeartbeatPort = 7_002;
    private const int OrderPort = 7_003;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan LongTimer = TimeSpan.FromSeconds(7);

    private int _orders;
    private string? _server;
    private TimeSpan _clockOffset;
    private long? _diskBusySince;

    private TimeProvider Clock => platform.Clock;

    public async Task RunAsync(CancellationToken stop)
    {
        report("start");
        try
        {
            await using IAsyncDisposable owned = await platform.Disk.LockAsync("lock", CancellationToken.None);
            await ObserveAsync(stop);
        }
        catch (DiskException failure) when (failure.Error == DiskError.InUse)
        {
            report("locked");
        }
    }

    private async Task ObserveAsync(CancellationToken stop)
    {
        await using (var scope = new TaskScope(platform.Tasks, "witness"))
        {
            Repeat(scope, "ticker", TickAsync);
            if (platform.MachineName == "a")
            {
                scope.Run("calls", token => ServeAsync(scope, CallPort, AnswerAsync, token));
                scope.Run("heartbeats", token => ServeAsync(scope, HeartbeatPort, ExchangeHeartbeatsAsync, token));
                scope.Run("orders", token => ServeAsync(scope, OrderPort, TakeOrderAsync, token));
                scope.Run("timer", WatchTimerAsync);
                Repeat(scope, "disk", UseDiskAsync);
                Repeat(scope, "names", ResolveAsync);
            }
            else
            {
                Repeat(scope, "calls", token => ConnectAsync(CallPort, ReadAnswerAsync, token));
            }

            if (platform.MachineName == "b")
            {
                Repeat(scope, "heartbeats", token => ConnectAsync(HeartbeatPort, ExchangeHeartbeatsAsync, token));
                Repeat(scope, "orders", token => ConnectAsync(OrderPort, OrderAsync, token));

                // A service that listens is healthy at once.
                scope.Run("health", token => ServeAsync(scope, CallPort, AnswerAsync, token));
            }

            await Clock.DelayAsync(platform.MachineName == "m" ? TimeSpan.FromSeconds(Seconds) : TimeSpan.FromHours(1), stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }

        long stopped = Clock.GetTimestamp();
        await using IFile file = await platform.Disk.OpenAsync("stopped", FileOpenMode.OpenOrCreate, CancellationToken.None);
        await file.WriteDurablyAsync(0, new byte[1], CancellationToken.None);
        report(Clock.GetElapsedTime(stopped) > Timeout ? "slow-stop" : "stop");
    }

    private void Repeat(TaskScope scope, string name, Func<CancellationToken, Task> round) => scope.Run(name, async token =>
    {
        while (true)
        {
            await Clock.DelayAsync(Interval, token);
            await round(token);
        }
    });

    private Task TickAsync(CancellationToken token)
    {
        report(_diskBusySince is { } since && Clock.GetElapsedTime(since) > Timeout ? "disk-hangs" : "alive");
        return Task.CompletedTask;
    }

    private async Task WatchTimerAsync(CancellationToken token)
    {
        long began = Clock.GetTimestamp();
        await Clock.DelayAsync(LongTimer, token);
        if (Clock.GetElapsedTime(began) > LongTimer + TimeSpan.FromSeconds(2))
        {
            report("late-timer");
        }
    }

    private async Task UseDiskAsync(CancellationToken token)
    {
        string call = "stat";
        _diskBusySince = Clock.GetTimestamp();
        try
        {
            if (!await platform.Disk.ExistsAsync("data", token))
            {
                report("empty");
            }

            await using IFile file = await platform.Disk.OpenAsync("data", FileOpenMode.OpenOrCreate, token);
            if (file.Length == 0)
            {
                await platform.Disk.FlushDirectoryAsync(string.Empty, token);
            }

            call = "write";
            await file.WriteAsync(file.Length, new byte[PageBytes], token);
            call = "flush";
            await file.FlushAsync(token);
            call = "read";
            await file.ReadAsync(0, new byte[1], token);
        }
        catch (DiskException failure)
        {
            report(failure.Error == DiskError.Full ? "full" : $"{call}-error");
        }

        _diskBusySince = null;
    }

    private Task ResolveAsync(CancellationToken token) => TryAsync("dns-timeout", "dns-error", Timeout, async limited =>
    {
        if ((await platform.Names.ResolveAsync("b", limited)).Count > 1)
        {
            report("two-addresses");
        }
    }, token);

    private async Task ServeAsync(TaskScope scope, int port, Func<IConnection, CancellationToken, Task> use, CancellationToken token)
    {
        await using IListener listener = await platform.Network.ListenAsync(new NetworkAddress("*", port), token);
        while (true)
        {
            IConnection accepted = await listener.AcceptAsync(token);
            scope.Run("connection", async stop =>
            {
                await using IConnection connection = accepted;
                await use(connection, stop);
            });
        }
    }

    private async Task ConnectAsync(int port, Func<IConnection, CancellationToken, Task> use, CancellationToken token)
    {
        IConnection? connected = null;
        await TryAsync("unreachable", "refused", Timeout, async limited =>
        {
            // A container that is off has no name.
            _server ??= (await platform.Names.ResolveAsync("a", limited))[0];
            connected = await platform.Network.ConnectAsync(new NetworkAddress(_server, port), limited);
        }, token);
        await using IConnection? connection = connected;
        await (connection is null ? Task.CompletedTask : use(connection, token));
    }

    private Task AnswerAsync(IConnection connection, CancellationToken token)
    {
        byte[] answer = new byte[AnswerBytes];
        BitConverter.TryWriteBytes(answer, Clock.GetUtcNow().UtcTicks);
        return TryAsync("timeout", "broken", Timeout, async limited => await connection.WriteAsync(answer, limited), token);
    }

    private Task ReadAnswerAsync(IConnection connection, CancellationToken token) => TryAsync("timeout", "broken", Timeout, async limited =>
    {
        byte[] answer = new byte[AnswerBytes];
        if (await connection.ReadAsync(answer, limited) == 0 || platform.MachineName != "m")
        {
            return;
        }

        TimeSpan before = _clockOffset;
        _clockOffset = TimeSpan.FromTicks(BitConverter.ToInt64(answer) - Clock.GetUtcNow().UtcTicks);
        if (_clockOffset > LongTimer)
        {
            report("wrong-time");
        }
        else if (_clockOffset - before > Interval / 4)
        {
            report("drift");
        }
    }, token);

    // The orders are calls of HTTP. The last byte of each is its number.
    private Task OrderAsync(IConnection connection, CancellationToken token) => TryAsync("order-late", "order-reset", Timeout, async end =>
    {
        byte[] order = [.. "POST /orders HTTP/1.1\r\nContent-Length: 1\r\n\r\n"u8, (byte)++_orders];
        byte[] answer = new byte[AnswerBytes];
        await connection.WriteAsync(order, end);
        if (await connection.ReadAsync(answer, end) > 0 && answer.AsSpan().StartsWith("HTTP/1.1 503"u8))
        {
            report("order-refused");
        }
    }, token);

    private Task TakeOrderAsync(IConnection connection, CancellationToken token) => TryAsync("timeout", "broken", LongTimer, async end =>
    {
        byte[] order = new byte[AnswerBytes];
        if (await connection.ReadAsync(order, end) is > 0 and var length)
        {
            int number = order[length - 1];
            if (number != _orders + 1)
            {
                report(number > _orders ? "order-missing" : "order-overtaken");
            }

            _orders = Math.Max(_orders, number);
            await connection.WriteAsync("HTTP/1.1 204 No Content\r\n\r\n"u8.ToArray(), end);
        }
    }, token);

    private async Task ExchangeHeartbeatsAsync(IConnection connection, CancellationToken token)
    {
        bool isOpen = true;
        while (isOpen)
        {
            // A side that receives nothing still sends often enough for the other one.
            long began = Clock.GetTimestamp();
            isOpen = await TryAsync("silence", "reset", Interval + Timeout, BeatAsync, token) && isOpen;
            await Clock.DelayAsync(Clock.GetElapsedTime(began) > Interval + (Timeout / 2) ? TimeSpan.Zero : Interval, token);
        }

        async Task BeatAsync(CancellationToken limited)
        {
            await connection.WriteAsync(new byte[1], limited);
            isOpen = await connection.ReadAsync(new byte[AnswerBytes], limited) > 0;
        }
    }

    /// <summary>Reports a timeout or an error of a call, and returns false after an error.</summary>
    private async Task<bool> TryAsync(string late, string error, TimeSpan time, Func<CancellationToken, Task> call, CancellationToken token)
    {
        using Deadline deadline = Deadline.After(Clock, time, token);
        try
        {
            await call(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            report(late);
        }
        catch (NetworkException)
        {
            report(error);
            return false;
        }

        return true;
    }
}
