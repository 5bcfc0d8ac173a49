using System.Buffers;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs whose order is indirect, or whose races are declared harmless.</summary>
internal static partial class Ordered
{
    public static Task SpinLockThatMoves(Cell cell)
    {
        SpinLock[] gates = [new(enableThreadOwnerTracking: false)];
        return Twice(() =>
        {
            bool isTaken = false;
            gates[0].Enter(ref isTaken);
            cell.Value++;
            gates[0].Exit();
            GC.Collect();
        });
    }

    public static Task SpinLockWithPlainExit(Cell cell) => Twice(() =>
    {
        Until(() => Interlocked.Exchange(ref cell.Other, 1) == 0);
        cell.Value++;
        cell.Other = 0;
    });

    public static Task PolledThreadState(Cell _)
    {
        using var signal = new ManualResetEvent(initialState: false);
        var waiter = new Thread(() => signal.WaitOne());
        waiter.Start();
        while (!waiter.ThreadState.HasFlag(ThreadState.WaitSleepJoin))
        {
        }

        signal.Set();
        waiter.Join();
        return Task.CompletedTask;
    }

    public static Task GeneratedRegex(Cell _) => Twice(() => Digits().IsMatch("a1"));

    public static async Task ThreadLocalList(Cell _)
    {
        using var items = new ThreadLocal<List<int>>(() => []);
        await Twice(() => items.Value!.Add(1));
    }

    public static Task PooledArray(Cell _) => Twice(() =>
    {
        int[] buffer = ArrayPool<int>.Shared.Rent(1);
        buffer[0] = 1;
        ArrayPool<int>.Shared.Return(buffer);
    });

    public static Task ReplacedValue(Cell cell)
    {
        var map = new ConcurrentDictionary<int, Cell> { [0] = cell };
        return Apart(() => map[0] = new Cell { Value = 1 }, () => map[0].Value++);
    }

    public static Task PublishedReference(Cell cell) =>
        Apart(() => Interlocked.Exchange(ref cell, new Cell { Value = 1 }), () => cell.Value++);

    public static async Task Phases(Cell cell)
    {
        using var barrier = new Barrier(2);
        await Both(
            () => barrier.SignalAndWait(cell.Value = Timeout.Infinite), () => cell.Other = barrier.SignalAndWait(-1) ? cell.Value : 0);
    }

    public static async Task AsyncIterator(Cell cell)
    {
        await foreach (int number in CountAsync())
        {
            cell.Value += number;
        }

        async IAsyncEnumerable<int> CountAsync()
        {
            yield return await Task.Run(() => cell.Value++);
            await Task.Delay(1);
            yield return cell.Value++;
        }
    }

    public static async Task MoreTasksThanSlots(Cell cell)
    {
        Cell[] cells = await Task.WhenAll(Enumerable.Range(0, 300).Select(i => Task.Run(() => new Cell { Value = i })));
        cell.Value = cells.Sum(static one => one.Value);
    }

    public static async Task Loopback(Cell cell)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(listener.LocalEndpoint);
        using Socket server = await listener.AcceptSocketAsync();
        await Apart(() => client.Send([(byte)cell.Value++]), () => cell.Value = server.Receive(new byte[1]));
    }

    public static Task HarmlessProperty(Cell _) => Twice(() => Statistics.Hits++);

    [UnconditionalSuppressMessage("SimGraph", "DataRace", Justification = "Both threads store the same value.")]
    public static Task HarmlessMethod(Cell cell) => Twice(() => cell.Value = 1);

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();

    private static class Statistics
    {
        [UnconditionalSuppressMessage("SimGraph", "DataRace", Justification = "An estimate is enough.")]
        public static int Hits { get; set; }
    }
}
