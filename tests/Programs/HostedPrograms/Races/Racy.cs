using System.Collections.Concurrent;
using System.Threading.Channels;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs with a data race that fails no check. Most of them signal before they write, instead of afterwards.</summary>
internal static partial class Racy
{
    public static Task Field(Cell cell) => Twice(() => cell.Value++);

    public static Task StaticField(Cell _) => Twice(() => Totals.Count++);

    public static Task Element(Cell _)
    {
        int[] counts = [0];
        return Twice(() => counts[0]++);
    }

    public static Task Sleep(Cell cell) => Apart(() => cell.Value = 1, () => cell.Other = cell.Value);

    public static Task DifferentMonitors(Cell cell) => Twice(() =>
    {
        lock (new List<int>())
        {
            cell.Value++;
        }
    });

    public static Task LockOnOneSide(Cell cell)
    {
        var gate = new Lock();
        Task reader = Task.Run(() => cell.Value);
        lock (gate)
        {
            cell.Value++;
        }

        return reader;
    }

    public static async Task AwaitedTooLate(Cell cell)
    {
        Task writer = Task.Run(() => cell.Value++);
        await Task.Delay(20);
        cell.Value++;
        await writer;
    }

    public static async Task VolatileField(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            cell.IsReady = true;
            cell.Value++;
        });
        Until(() => cell.IsReady);
        cell.Value++;
        await sender;
    }

    public static async Task VolatileCalls(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            Volatile.Write(ref cell.Other, 1);
            cell.Value++;
        });
        Until(() => Volatile.Read(ref cell.Other) == 1);
        cell.Value++;
        await sender;
    }

    public static async Task InterlockedFlag(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            Interlocked.Increment(ref cell.Other);
            cell.Value++;
        });
        Until(() => Interlocked.CompareExchange(ref cell.Other, 2, 1) == 1);
        cell.Value++;
        await sender;
    }

    public static async Task CompletionSource(Cell cell)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task sender = Task.Run(() =>
        {
            done.SetResult();
            cell.Value++;
        });
        await done.Task;
        cell.Value++;
        await sender;
    }

    public static async Task UnboundedChannel(Cell cell)
    {
        var channel = Channel.CreateUnbounded<int>();
        Task sender = Task.Run(() =>
        {
            channel.Writer.TryWrite(1);
            cell.Value++;
        });
        await channel.Reader.ReadAsync();
        cell.Value++;
        await sender;
    }

    public static async Task ConcurrentQueue(Cell cell)
    {
        var queue = new ConcurrentQueue<int>();
        Task sender = Task.Run(() =>
        {
            queue.Enqueue(1);
            cell.Value++;
        });
        Until(() => queue.TryDequeue(out _));
        cell.Value++;
        await sender;
    }

    public static async Task ConcurrentDictionary(Cell cell)
    {
        var map = new ConcurrentDictionary<int, int>();
        Task sender = Task.Run(() =>
        {
            map[1] = 1;
            cell.Value++;
        });
        Until(() => map.ContainsKey(1));
        cell.Value++;
        await sender;
    }

    public static async Task Semaphore(Cell cell)
    {
        using var signal = new SemaphoreSlim(0);
        Task sender = Task.Run(() =>
        {
            signal.Release();
            cell.Value++;
        });
        await signal.WaitAsync();
        cell.Value++;
        await sender;
    }

    public static async Task Timer(Cell cell)
    {
        var fired = new TaskCompletionSource<int>();
        await using var timer = new Timer(_ => fired.SetResult(cell.Value++), null, 5, Timeout.Infinite);
        cell.Value++;
        await fired.Task;
    }

    public static Task AfterStaticConstructor(Cell _) => Twice(() => Table.Shared.Value++);

    private static class Table
    {
        public static readonly Cell Shared = new() { Value = 1 };
    }

    private static class Totals
    {
        public static int Count { get; set; }
    }
}
