using System.Collections.Concurrent;
using System.Diagnostics;

namespace SimGraph.HostedPrograms;

/// <summary>The ways in which a thread waits. Another thread ends each wait after 5 ms; timeouts are 2 ms.</summary>
internal static class Waits
{
    private const int Delay = 5;
    private const int Short = 2;
    private const int Long = 1_000;

    /// <summary>Prints the result of each wait and its duration in milliseconds.</summary>
    public static int Run()
    {
        Print("any", WaitForAny);
        Print("all", WaitForAll);
        Print("signal", SignalAndWait);
        Print("registered", WaitInPool);
        Print("monitor", TryMonitor);
        Print("lock", TryLock);
        Print("mutex", TakeMutex);
        Print("readers", TryReaderLock);
        Print("collections", TakeFromAny);
        Print("interrupt", Interrupt);
        Print("yield", static () => Spin(static () => Thread.Yield()));
        Print("spin", static () => Spin(static () => Thread.SpinWait(10)));
        Print("clock", static () => Spin(static () => Stopwatch.GetTimestamp()));
        return 0;
    }

    private static void Print<T>(string name, Func<T> wait)
    {
        var watch = Stopwatch.StartNew();
        Console.WriteLine($"{name} {wait()} {watch.ElapsedMilliseconds}");
    }

    private static (int, int, bool) WaitForAny()
    {
        using AutoResetEvent first = new(false), second = new(false);
        Later(() => second.Set());
        return (WaitHandle.WaitAny([first, second], Short), WaitHandle.WaitAny([first, second]), second.WaitOne(0));
    }

    private static (bool, bool, bool) WaitForAll()
    {
        using AutoResetEvent first = new(true), second = new(false);
        Later(() => second.Set());
        return (WaitHandle.WaitAll([first, second], Short), WaitHandle.WaitAll([first, second]), first.WaitOne(0));
    }

    private static bool SignalAndWait()
    {
        using Semaphore question = new(0, 1), answer = new(0, 1);
        Later(() => _ = question.WaitOne() ? answer.Release() : 0);
        return WaitHandle.SignalAndWait(question, answer);
    }

    private static (bool, bool) WaitInPool()
    {
        using var signal = new AutoResetEvent(false);
        Later(() => signal.Set());
        return (IsSignaled(Short), IsSignaled(Long));

        bool IsSignaled(int milliseconds)
        {
            using var results = new BlockingCollection<bool>();
            RegisteredWaitHandle wait = ThreadPool.RegisterWaitForSingleObject(
                signal, (_, timedOut) => results.Add(!timedOut), null, milliseconds, executeOnlyOnce: true);
            bool result = results.Take();
            wait.Unregister(null);
            return result;
        }
    }

    private static (bool, bool) TryMonitor()
    {
        object gate = new();
        return Contend(milliseconds => Monitor.TryEnter(gate, milliseconds), () => Monitor.Exit(gate));
    }

    private static (bool, bool) TryLock()
    {
        var gate = new Lock();
        return Contend(gate.TryEnter, gate.Exit);
    }

    private static (bool, bool) TakeMutex()
    {
        using var gate = new Mutex();
        return Contend(gate.WaitOne, gate.ReleaseMutex);
    }

    private static (bool, bool) TryReaderLock()
    {
        using var gate = new ReaderWriterLockSlim();
        return Contend(gate.TryEnterWriteLock, gate.ExitWriteLock);
    }

    private static (int, int) TakeFromAny()
    {
        using BlockingCollection<int> first = [], second = [];
        Later(() => second.Add(7));
        return (BlockingCollection<int>.TakeFromAny([first, second], out int item), item);
    }

    private static bool Interrupt()
    {
        Later(Thread.CurrentThread.Interrupt);
        try
        {
            Thread.Sleep(Long);
            return false;
        }
        catch (ThreadInterruptedException)
        {
            return true;
        }
    }

    private static bool Spin(Action pause)
    {
        bool isDone = false;
        Later(() => Volatile.Write(ref isDone, true));
        while (!Volatile.Read(ref isDone))
        {
            pause();
        }

        return isDone;
    }

    private static (bool, bool) Contend(Func<int, bool> tryEnter, Action exit)
    {
        (bool, bool) results = default;
        tryEnter(0);
        var other = new Thread(() =>
        {
            results = (tryEnter(Short), tryEnter(Long));
            exit();
        });
        other.Start();
        Thread.Sleep(Delay);
        exit();
        other.Join();
        return results;
    }

    private static void Later(Action action) => new Thread(() =>
    {
        Thread.Sleep(Delay);
        action();
    }).Start();
}
