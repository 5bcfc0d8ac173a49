using System.Collections.Concurrent;
using static SimGraph.Tests.Interception.Conformance.WaitCall;

#pragma warning disable CA2000, CA2002, VSTHRD002 // A sequence abandons its objects in any state, and blocks on purpose.

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>The calls of each kind of lock or signal, on new objects.</summary>
internal static class WaitCalls
{
    // A sequence ends these waits with interrupts.
    private const int Long = 3_600_000;

    /// <summary>Each gets a token that is cancelled at the end of its sequence.</summary>
    public static Func<CancellationToken, WaitCall[]>[] Kinds =>
    [
        static _ => OfMonitor(new object()), static _ => OfMonitor(new string('x', 1)), static _ => OfLock(new()),
        static _ => OfMutexes(new(), new(), new(false)), static _ => OfReaders(new()),
        static _ => OfReaders(new(LockRecursionPolicy.SupportsRecursion)), static _ => OfEvents(new(false), new(false)),
        static _ => OfSemaphore(new(1, 2), new(false)), static _ => OfSlimSemaphore(new(1, 2), new()),
        static _ => OfAsyncSemaphore(new(1, 2)), static _ => OfSlimEvents(new(), new(2), new()), static _ => OfQueue(new(1), new()),
        static _ => OfTasks(new(2), new(), new()), OfThreads,
    ];

    private static WaitCall[] OfMonitor(object gate) =>
    [
        Of("Monitor.Enter", () => Monitor.Enter(gate)),
        Of("Monitor.TryEnter", () => Monitor.TryEnter(gate, Long)),
        Of("Monitor.TryEnter(0)", () => Monitor.TryEnter(gate)),
        Of("Monitor.TryEnter(1)", () => Monitor.TryEnter(gate, 1)) with { IsShort = true },
        Of("Monitor.Exit", () => Monitor.Exit(gate)),
        Of("Monitor.IsEntered", () => Monitor.IsEntered(gate)),
        Of("Monitor.Wait", () => Monitor.Wait(gate, Long)),
        Of("Monitor.EnterAndWait", () => Monitor.TryEnter(gate) && Monitor.Wait(gate)),
        Of("Monitor.Wait(0)", () => Monitor.Wait(gate, 0)) with { BlockedMax = 0 },
        Of("Monitor.Pulse", () => Monitor.Pulse(gate)),
        Of("Monitor.PulseAll", () => Monitor.PulseAll(gate)) with { BlockedMax = 1 },
    ];

    private static WaitCall[] OfLock(Lock gate) =>
    [
        Of("Lock.Enter", gate.Enter),
        Of("Lock.TryEnter", () => gate.TryEnter(Long)),
        Of("Lock.TryEnter(0)", () => gate.TryEnter()),
        Of("Lock.TryEnter(1)", () => gate.TryEnter(1)) with { IsShort = true },
        Of("Lock.EnterScope", () => gate.EnterScope().Dispose()),
        Of("Lock.Exit", gate.Exit),
        Of("Lock.Exit", gate.Exit),
    ];

    private static WaitCall[] OfMutexes(Mutex first, Mutex second, AutoResetEvent auto) =>
    [
        Of("Mutex.WaitOne", () => first.WaitOne()),
        Of("Mutex.WaitOne(0)", () => first.WaitOne(0)),
        Of("Mutex.WaitOne(1)", () => first.WaitOne(1)) with { IsShort = true },
        Of("Mutex.Release", first.ReleaseMutex),
        Of("Mutex.ReleaseAndRetake", () => Then(first.ReleaseMutex, () => first.WaitOne(0))),
        Of("Mutex.SignalAndWait", () => WaitHandle.SignalAndWait(first, auto)),
        Of("Mutex.WaitAny", () => WaitHandle.WaitAny([auto, first], Long)),
        Of("Mutex.WaitAll", () => WaitHandle.WaitAll([first, second], Long)),
        Of("Second.Release", second.ReleaseMutex),
        Of("Auto.Set", auto.Set),
    ];

    private static WaitCall[] OfReaders(ReaderWriterLockSlim shared) =>
    [
        Of("EnterRead", shared.EnterReadLock),
        Of("EnterWrite", () => shared.TryEnterWriteLock(Long)),
        Of("EnterUpgradeable", () => shared.TryEnterUpgradeableReadLock(Long)),
        Of("ExitRead", shared.ExitReadLock),
        Of("ExitWrite", shared.ExitWriteLock),
        Of("ExitUpgradeable", shared.ExitUpgradeableReadLock),
    ];

    private static WaitCall[] OfEvents(AutoResetEvent auto, ManualResetEvent manual) =>
    [
        Of("Auto.Set", auto.Set),
        Of("Auto.SetTwice", () => auto.Set() && auto.Set()),
        Of("Auto.SetAndTake", () => auto.Set() && auto.WaitOne(0)),
        Of("Auto.WaitOne", () => auto.WaitOne(Long)),
        Of("Manual.Set", manual.Set),
        Of("Manual.SetAndReset", () => SetAndReset(manual)),
        Of("Manual.WaitOne", () => manual.WaitOne()),
        Of("Manual.Dispose", manual.Dispose),
        Of("WaitAny", () => WaitHandle.WaitAny([auto, manual], Long)),
        Of("WaitAny(0)", () => WaitHandle.WaitAny([manual, auto, manual], 0)),
        Of("WaitAll", () => WaitHandle.WaitAll([auto, manual], Long)),
        Of("WaitAll(twice)", () => WaitHandle.WaitAll([auto, auto], Long)),
    ];

    private static WaitCall[] OfSemaphore(Semaphore semaphore, AutoResetEvent auto) =>
    [
        Of("Semaphore.WaitOne", () => semaphore.WaitOne(Long)),
        Of("Semaphore.WaitAll", () => WaitHandle.WaitAll([semaphore, auto])),
        Of("Semaphore.Release", semaphore.Release),
        Of("Semaphore.Release(2)", () => semaphore.Release(2)),
        Of("Semaphore.ReleaseAndRetake", () => (semaphore.Release(), semaphore.WaitOne(0))),
        Of("Auto.Set", auto.Set),
        Of("SignalAndWait", () => WaitHandle.SignalAndWait(semaphore, auto, Long, exitContext: false)),
    ];

    private static WaitCall[] OfSlimSemaphore(SemaphoreSlim counter, CancellationTokenSource stop) =>
    [
        Of("SemaphoreSlim.Wait", () => counter.Wait(Long, stop.Token)),
        Of("SemaphoreSlim.Wait", () => counter.Wait(Long, stop.Token)),
        Of("SemaphoreSlim.Wait(1)", () => counter.Wait(1)) with { IsShort = true },
        Of("SemaphoreSlim.Release", counter.Release),
        Of("SemaphoreSlim.Dispose", counter.Dispose),
        Of("Cancel", stop.Cancel),
    ];

    // With a time limit or a token, the end of a wait would pass through the real pool, which the sequence cannot see.
    private static WaitCall[] OfAsyncSemaphore(SemaphoreSlim counter) =>
    [
        Of("SemaphoreSlim.Wait", () => counter.Wait()),
        Of("SemaphoreSlim.WaitAsync", () => counter.WaitAsync().Wait(Long)),
        Of("SemaphoreSlim.Release", counter.Release),
    ];

    private static WaitCall[] OfSlimEvents(ManualResetEventSlim light, CountdownEvent countdown, CancellationTokenSource stop) =>
    [
        Of("Slim.Wait", () => light.Wait(Long, stop.Token)),
        Of("Slim.WaitHandle", () => light.WaitHandle.WaitOne(Long)),
        Of("Slim.Set", light.Set),
        Of("Slim.Reset", light.Reset),
        Of("Countdown.Wait", () => countdown.Wait(stop.Token)),
        Of("Countdown.Signal", () => countdown.Signal()),
        Of("Token.WaitOne", () => stop.Token.WaitHandle.WaitOne(Long)),
        Of("Cancel", stop.Cancel),
    ];

    private static WaitCall[] OfQueue(BlockingCollection<int> queue, CancellationTokenSource stop) =>
    [
        Of("Queue.Add", () => queue.Add(queue.BoundedCapacity, stop.Token)),
        Of("Queue.Take", () => queue.Take(stop.Token)),
        Of("Queue.TryTake(1)", () => queue.TryTake(out _, 1)) with { IsShort = true },
        Of("Cancel", stop.Cancel),
    ];

    private static WaitCall[] OfTasks(Barrier barrier, TaskCompletionSource source, CancellationTokenSource stop) =>
    [
        Of("Barrier", () => barrier.SignalAndWait(Long, stop.Token)),
        Of("Task.Wait", () => source.Task.Wait(Long, stop.Token)),
        Of("Task.WaitAll", () => Task.WaitAll([source.Task], Long)),
        Of("SetResult", source.SetResult),
        Of("Cancel", stop.Cancel),
    ];

    private static WaitCall[] OfThreads(CancellationToken over)
    {
        var finish = new ManualResetEvent(initialState: false);
        var joined = new Thread(() => finish.WaitOne());
        bool Finish() => finish.Set() && joined.Join(Long);
        joined.Start();
        over.Register(() => Finish());
        return
        [
            Of("Sleep", () => Thread.Sleep(Long)) with { IsSleep = true },
            Of("Sleep(0)", () => Thread.Sleep(0)),
            Of("Sleep(1)", () => Thread.Sleep(1)) with { IsShort = true },
            Of("Spin", () => Enumerable.Range(0, 19).Aggregate(default(SpinWait), Spin).Count) with { IsShort = true },
            Of("Yield", () => Thread.Yield() || true),
            Of("Join", () => joined.Join()),
            Of("Join(0)", () => joined.Join(0)),
            Of("Join(1)", () => joined.Join(1)) with { IsShort = true },
            Of("Finish", Finish) with { IsShort = true },
            Of("State", () => (Thread.CurrentThread.ThreadState, joined.IsAlive)),
        ];
    }

    // A disposed event is closed when its last waiter has woken, which would race with the second call.
    private static bool SetAndReset(ManualResetEvent manual)
    {
        bool isAdded = false;
        manual.SafeWaitHandle.DangerousAddRef(ref isAdded);
        bool result = manual.Set() && manual.Reset();
        manual.SafeWaitHandle.DangerousRelease();
        return result;
    }

    private static SpinWait Spin(SpinWait spinner, int round)
    {
        spinner.SpinOnce();
        return spinner;
    }

    private static T Then<T>(Action first, Func<T> second)
    {
        first();
        return second();
    }
}
