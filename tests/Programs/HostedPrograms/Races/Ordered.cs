using System.Collections.Concurrent;
using System.Threading.Channels;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Correctly synchronized programs.</summary>
internal static partial class Ordered
{
    public static Task DifferentFields(Cell cell) => Both(() => cell.Value++, () => cell.Other++);

    public static Task DifferentObjects(Cell cell) => Task.WhenAll(new[] { cell, new() }.Select(own => Task.Run(() => own.Value++)));

    public static Task DifferentElements(Cell _)
    {
        int[] counts = [0, 0];
        return Both(() => counts[0]++, () => counts[1]++);
    }

    public static Task OnlyReads(Cell cell)
    {
        var map = new Dictionary<int, int> { [0] = cell.Value++ };
        return Twice(() => map.ContainsKey(cell.Value));
    }

    public static Task Monitor(Cell cell)
    {
        List<int> items = [];
        return Twice(() =>
        {
            lock (items)
            {
                items.Add(cell.Value++);
            }
        });
    }

    public static Task LockObject(Cell cell)
    {
        var gate = new Lock();
        return Twice(() =>
        {
            lock (gate)
            {
                cell.Value++;
            }
        });
    }

    public static async Task WriteLock(Cell cell)
    {
        using var gate = new ReaderWriterLockSlim();
        await Twice(() =>
        {
            gate.EnterWriteLock();
            cell.Value++;
            gate.ExitWriteLock();
        });
    }

    public static Task InterlockedCounter(Cell cell) => Twice(() => Interlocked.Increment(ref cell.Value));

    public static async Task AwaitedTask(Cell cell)
    {
        cell.Value++;
        await Task.Run(() => cell.Value++);
        cell.Value++;
    }

    public static async Task AllTasks(Cell cell)
    {
        await Both(() => cell.Value++, () => cell.Other++);
        cell.Value += cell.Other;
    }

    public static Task JoinedThread(Cell cell)
    {
        var thread = new Thread(() => cell.Value++);
        cell.Value++;
        thread.Start();
        thread.Join();
        return Task.FromResult(cell.Value);
    }

    public static Task ParallelLoop(Cell _)
    {
        int[] squares = new int[4];
        Parallel.For(0, squares.Length, i => squares[i] = i * i);
        return Task.FromResult(squares[0] + squares[3]);
    }

    public static async Task VolatileField(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            cell.IsReady = true;
        });
        Until(() => cell.IsReady);
        cell.Value++;
        await sender;
    }

    public static async Task VolatileCalls(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            Volatile.Write(ref cell.Other, 1);
        });
        Until(() => Volatile.Read(ref cell.Other) == 1);
        cell.Value++;
        await sender;
    }

    public static async Task InterlockedFlag(Cell cell)
    {
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            Interlocked.Increment(ref cell.Other);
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
            cell.Value++;
            done.SetResult();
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
            cell.Value++;
            channel.Writer.TryWrite(1);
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
            cell.Value++;
            queue.Enqueue(1);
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
            cell.Value++;
            map[1] = 1;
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
            cell.Value++;
            signal.Release();
        });
        await signal.WaitAsync();
        cell.Value++;
        await sender;
    }

    public static async Task BoundedChannel(Cell cell)
    {
        var channel = Channel.CreateBounded<int>(1);
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            channel.Writer.TryWrite(1);
        });
        await channel.Reader.ReadAsync();
        cell.Value++;
        await sender;
    }

    public static async Task BlockingCollection(Cell cell)
    {
        using var items = new BlockingCollection<int>();
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            items.Add(1);
        });
        items.Take();
        cell.Value++;
        await sender;
    }

    public static async Task SlimEvent(Cell cell)
    {
        using var signal = new ManualResetEventSlim();
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            signal.Set();
        });
        signal.Wait();
        cell.Value++;
        await sender;
    }

    public static async Task WaitHandle(Cell cell)
    {
        using var signal = new AutoResetEvent(false);
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            signal.Set();
        });
        signal.WaitOne();
        cell.Value++;
        await sender;
    }

    public static async Task Cancellation(Cell cell)
    {
        using var stop = new CancellationTokenSource();
        Task sender = Task.Run(() =>
        {
            cell.Value++;
            stop.Cancel();
        });
        Until(() => stop.Token.IsCancellationRequested);
        cell.Value++;
        await sender;
    }

    public static async Task Timer(Cell cell)
    {
        var fired = new TaskCompletionSource<int>();
        cell.Value++;
        await using var timer = new Timer(_ => fired.SetResult(cell.Value++), null, 5, Timeout.Infinite);
        await fired.Task;
        cell.Value++;
    }

    public static Task StaticConstructor(Cell cell) => Both(() => cell.Value = Table.Shared.Value, () => cell.Other = Table.Shared.Value);

    public static Task Lazy(Cell cell)
    {
        var lazy = new Lazy<Cell>(() => new Cell { Value = 1 });
        return Both(() => cell.Value = lazy.Value.Value, () => cell.Other = lazy.Value.Value);
    }

    public static Task SharedRandom(Cell _) => Twice(() => Random.Shared.Next());

    public static async Task SynchronizedWriter(Cell _)
    {
        await using TextWriter writer = TextWriter.Synchronized(new StringWriter());
        await Twice(() => writer.Write('a'));
    }

    private static class Table
    {
        public static readonly Cell Shared = new() { Value = 1 };
    }
}
