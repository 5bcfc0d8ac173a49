using SimGraph.Simulation.Kernel.Interception;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>
/// Three threads take orders for one kind of lock or signal. They are also interrupted, and end with what they hold. After each order, the
/// sequence waits until every thread is idle or blocked, and notes how the latest order of each has ended.
/// </summary>
internal sealed class WaitSequence : Sequence
{
    private const int Steps = 14;

    protected override void Execute()
    {
        Actor[] actors = [new(), new(), new()];
        using var over = new CancellationTokenSource();
        WaitCall[] calls = Pick(WaitCalls.Kinds)(over.Token);
        for (int step = 0; step < Steps; step++)
        {
            (int index, WaitCall call) = (Random.Next(actors.Length), Pick(calls));
            string done = Direct(actors[index], call, blocked: actors.Count(static one => one.Order is not null));
            Settle(actors);
            Ask(done, $"{index}", () => string.Join(' ', actors.Select(static one => one.Order is null ? one.Result : "blocked")));
        }

        over.Cancel();
        Settle(actors);

        // A thread that leaves Monitor.Wait may block again, for its monitor.
        while (Array.Find(actors, static one => one.Order is not null) is { } waiting)
        {
            waiting.Thread.Interrupt();
            Settle(actors);
        }

        Array.ForEach(actors, static one => one.Dispose());
    }

    private static void Settle(Actor[] actors)
    {
        bool IsSettled() => Array.TrueForAll(actors, static one => one.IsIdleOrBlocked);
        if (PatchedRuntime.Current is null)
        {
            SpinWait.SpinUntil(() => RealWait.Frozen(IsSettled));
            return;
        }

        // Virtual time passes only when no thread can run.
        do
        {
            Thread.Sleep(10);
        }
        while (!IsSettled());
    }

    private static object? Interrupted(WaitCall call)
    {
        Thread.CurrentThread.Interrupt();
        return call.Call();
    }

    // Returns the name of what it has done.
    private string Direct(Actor actor, WaitCall call, int blocked)
    {
        switch (actor.Order, Random.Next(16))
        {
            case (not null, < 5):
                actor.Thread.Interrupt();
                return "Interrupt";
            case (null, var draw) when draw == 0 || !actor.Thread.IsAlive:
                actor.Dispose();
                return "End";
            case (null, < 3) when blocked == 0:
                actor.Give(call with { Call = () => Interrupted(call) });
                return $"{call.Name} after an interrupt";
            case (null, _) when blocked <= call.BlockedMax:
                actor.Give(call);
                return call.Name;
            default:
                return "Nothing";
        }
    }

    private sealed class Actor : IDisposable
    {
        private readonly SemaphoreSlim _orders = new(0);
        private readonly RealWait? _real;
        private WaitCall? _given;
        private volatile WaitCall? _running;

        public Actor()
        {
            Thread = new Thread(Serve) { IsBackground = true };
            Thread.Start();
            _real = PatchedRuntime.Current is null ? new RealWait(Thread) : null;
        }

        public Thread Thread { get; }

        /// <summary>The call that has begun, and has not ended.</summary>
        public WaitCall? Order => _running;

        public bool IsIdleOrBlocked => Order is not { } order
            || (!order.IsShort && (_real?.IsBlocked(order.IsSleep) ?? Thread.ThreadState.HasFlag(ThreadState.WaitSleepJoin)));

        public string Result { get; private set; } = "-";

        public void Give(WaitCall call)
        {
            Volatile.Write(ref _given, call);
            _orders.Release();
            SpinWait.SpinUntil(() => Volatile.Read(ref _given) is null);
        }

        /// <summary>Ends the thread, which must be idle.</summary>
        public void Dispose()
        {
            if (Thread.IsAlive)
            {
                _orders.Release();
                Thread.Join();
                _orders.Dispose();
            }
        }

        private static object? Sleep()
        {
            Thread.Sleep(0);
            return null;
        }

        private WaitCall? AwaitOrder()
        {
            // An interrupt that has missed its call becomes a difference, and does not end the process of the tests.
            while (Record.Exception(() => _orders.Wait()) is { } stray)
            {
                Result = $"{stray.GetType().Name} while idle";
            }

            return Volatile.Read(ref _given);
        }

        private void Serve()
        {
            // The first exception and the first text of a thread take locks of .NET that its finalizers also take. In a call, a wait for
            // those would look like a wait of that call.
            _ = ResultOf(static () => throw new InvalidOperationException());
            while (AwaitOrder() is { } call)
            {
                _running = call;
                Volatile.Write(ref _given, null);

                // This shows whether the call has left an interrupt pending.
                Result = $"{ResultOf(call.Call)}{ResultOf(Sleep)}";
                _running = null;
            }
        }
    }
}
