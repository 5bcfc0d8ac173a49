using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>The ways in which a program could notice the simulator. InstrumentationTests also runs them as rewritten code.</summary>
internal static class InstrumentationCases
{
    private static int s_initializations;

    public static void AllocationCounts()
    {
        using var connection = new Connection();
        byte[] bytes = new byte[1];
        Measure("an object", static () => GC.KeepAlive(new byte[1_000]));
        Measure("a lock", () =>
        {
            lock (bytes)
            {
                bytes[0]++;
            }
        });
        Measure("a sleep", static () => Thread.Sleep(1));
        Measure("the clock", static () => _ = DateTime.UtcNow);
        Measure("a transfer", () => _ = connection.Client.Send(bytes) + connection.Server.Receive(bytes));

        long before = GC.GetTotalAllocatedBytes(precise: true);
        var other = new Thread(static () => GC.KeepAlive(new byte[10_000_000]));
        other.Start();
        other.Join();
        Console.WriteLine($"another thread: {(GC.GetTotalAllocatedBytes(precise: true) - before) / 10_000_000}");
    }

    public static void WorkTakesTime()
    {
        (long timestamp, DateTime date) = (Stopwatch.GetTimestamp(), DateTime.UtcNow);
        int first = Enumerable.Range(0, 10_000).OrderDescending().ToArray()[0];
        Console.WriteLine($"{first} {Stopwatch.GetTimestamp() > timestamp} {DateTime.UtcNow != date}");
    }

    public static void TypeInitializerRunsOnce()
    {
        typeof(Initialized).TypeInitializer!.Invoke(null, null);
        Console.WriteLine($"{s_initializations} {Initialized.Number} {s_initializations}");
    }

    public static void RemovedElementIsFinalized()
    {
        var finalized = new StrongBox<bool>();
        AddAndRemove([], finalized);
        GC.Collect();
        GC.WaitForPendingFinalizers();
        Console.WriteLine(finalized.Value);
    }

    // The runtime itself may allocate in some rounds.
    private static void Measure(string what, Action action) => Console.WriteLine($"{what}: " + Enumerable.Range(0, 5).Min(_ =>
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AddAndRemove(List<Mortal> list, StrongBox<bool> finalized)
    {
        list.Add(new Mortal(finalized));
        list.Clear();
    }

    private sealed class Mortal(StrongBox<bool> finalized)
    {
        ~Mortal() => finalized.Value = true;
    }

    private static class Initialized
    {
        public static readonly int Number = ++s_initializations;
    }
}
