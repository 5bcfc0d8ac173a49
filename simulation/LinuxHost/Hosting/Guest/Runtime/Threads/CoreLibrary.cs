// Members of System.Private.CoreLib that are not public. Each is listed in PrivateMembers, so the patcher has checked that it exists.

using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Causes;
using static SimGraph.Simulation.Kernel.RuntimeMembers;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Gives the simulator access to the runtime's thread pool, timers and signals.</summary>
internal static class CoreLibrary
{
    private static readonly Action<object, Thread> Dispatch =
        Method(Type("System.Threading.ThreadPoolWorkQueue"), "DispatchWorkItem").CreateDelegate<Action<object, Thread>>();

    private static readonly Action<Thread> ResetContext =
        Method(typeof(ExecutionContext), "ResetThreadPoolThread").CreateDelegate<Action<Thread>>();

    private static readonly Action<Thread> ResetThread =
        Method(typeof(Thread), "ResetThreadPoolThread").CreateDelegate<Action<Thread>>();

    private static readonly PropertyInfo IsPoolThread = typeof(Thread).GetProperty("IsThreadPoolThread")!;
    private static readonly FieldInfo ThreadBody = Field(Type("System.Threading.Thread+StartHelper"), "_start");
    private static readonly FieldInfo LockEvent = Field(typeof(Lock), "_waitEventOrCondition");
    private static readonly Type TimerQueue = Type("System.Threading.TimerQueue");
    private static readonly Array TimerQueues = (Array)Property(TimerQueue, "Instances").GetValue(null)!;

    private static readonly ConstructorInfo NewTimerQueue =
        TimerQueue.GetConstructors(Any).Single(static constructor => !constructor.IsStatic);

    private static readonly FieldInfo TimerThreshold = Field(TimerQueue, "_currentAbsoluteThreshold");

    private static readonly FieldInfo TimerState = Field(Type("System.Threading.TimerQueueTimer"), "_state");

    private static readonly FieldInfo TimerDuration = Field(TimerState.DeclaringType!, "_dueTime");

    private static readonly FieldInfo TimerStart = Field(TimerState.DeclaringType!, ThreadingStubs.TimerStartField);

    /// <summary>Limits the number of concurrent processes: each needs its own processor for its timers, and 0 is the simulator's.</summary>
    public static int ProcessorsMax => TimerQueues.Length;

    private static System.Collections.IDictionary SignalRegistrations =>
        (System.Collections.IDictionary)Field(typeof(PosixSignalRegistration), "s_registrations").GetValue(null)!;

    public static void RunWorkItem(object work, Thread thread) => Dispatch(work, thread);

    public static void ResetPoolThread(Thread thread)
    {
        ResetContext(thread);
        ResetThread(thread);
    }

    /// <summary>Returns the event on which a <see cref="Lock"/> parks its waiters.</summary>
    public static object? EventOf(object contended) => LockEvent.GetValue(contended);

    public static void MarkAsPoolThread(Thread thread) => IsPoolThread.SetValue(thread, true);

    /// <summary>Wraps the delegate of a starting thread, so that an unhandled exception does not end the simulator's process.</summary>
    public static void CatchExceptions(object startHelper, Action<Exception> failed)
    {
        object? body = ThreadBody.GetValue(startHelper);
        ThreadBody.SetValue(startHelper, new ParameterizedThreadStart(argument =>
        {
            Exception failure;
            try
            {
                (body as ThreadStart)?.Invoke();
                (body as ParameterizedThreadStart)?.Invoke(argument);
                return;
            }
#pragma warning disable CA1031 // An unhandled exception on a thread ends its hosted process.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                failure = exception;
            }

            // Called outside the catch block, because the thread may be terminated during this call.
            failed(failure);
        }));
    }

    /// <summary>Forgets the pool's wait threads, which have ended with their run.</summary>
    public static void ClearWaitThreads()
    {
        Type pool = Type("System.Threading.PortableThreadPool");
        Field(pool, "_waitThreadsHead").SetValue(Field(pool, "ThreadPoolInstance").GetValue(null), null);
    }

    /// <summary>Discards the timers of a processor whose process has ended.</summary>
    public static void ClearTimers(int processor)
    {
        // A queue splits its timers into two lists, which affects their order. The threshold between the lists comes from the real clock,
        // so a run would depend on the machine's uptime. This threshold puts all timers in the first list.
        object queue = NewTimerQueue.Invoke([processor]);
        TimerThreshold.SetValue(queue, long.MaxValue / 2);
        TimerQueues.SetValue(queue, processor);
    }

    public static IEnumerable<(Delegate Callback, object? State, TimerStart? Start)> TimersOf(int processor) =>
        PendingTimers(processor).Select(static timer => (CallbackOf(timer), StateOfTimer(timer), StartOf(timer)));

    /// <summary>Returns a text for each timer that is equal for timers of the same kind and duration.</summary>
    public static IEnumerable<string> DescribeTimers(int processor) =>
        from timer in PendingTimers(processor)
        let method = CallbackOf(timer).Method
        select $"{method.DeclaringType}.{method.Name} {StateOfTimer(timer)?.GetType()} {TimerDuration.GetValue(timer)}";

    public static IEnumerable<TimeSpan> DurationsOfTimers(int processor) =>
        PendingTimers(processor).Select(static timer => TimeSpan.FromMilliseconds((uint)TimerDuration.GetValue(timer)!));

    private static Delegate CallbackOf(object timer) => (Delegate)Field(timer.GetType(), "_timerCallback").GetValue(timer)!;

    private static IEnumerable<object> PendingTimers(int processor)
    {
        foreach (string list in (string[])["_shortTimers", "_longTimers"])
        {
            object? timer = Field(TimerQueue, list).GetValue(TimerQueues.GetValue(processor));
            while (timer is not null)
            {
                yield return timer;
                timer = Field(timer.GetType(), "_next").GetValue(timer);
            }
        }
    }

    public static object? StateOfTimer(object timer) => TimerState.GetValue(timer);

    public static TimerStart? StartOf(object timer) => (TimerStart?)TimerStart.GetValue(timer);

    public static void SetStart(object timer, TimerStart start) => TimerStart.SetValue(timer, start);

    public static IEnumerable<Action<PosixSignalContext>> HandlersOf(PosixSignal signal)
    {
        return from tokens in SignalRegistrations.Values.Cast<System.Collections.IEnumerable>()
               from token in tokens.Cast<object>()
               where (PosixSignal)Property(token.GetType(), "Signal").GetValue(token)! == signal
               select HandlerOf(token);
    }

    /// <summary>Removes the signal handlers of a process that has ended.</summary>
    public static void RemoveHandlers(AssemblyLoadContext assemblies)
    {
        foreach (System.Collections.IList tokens in SignalRegistrations.Values)
        {
            foreach (object token in tokens.Cast<object>().ToArray())
            {
                if (AssemblyLoadContext.GetLoadContext(HandlerOf(token).Method.Module.Assembly) == assemblies)
                {
                    tokens.Remove(token);
                }
            }
        }
    }

    private static Action<PosixSignalContext> HandlerOf(object token) =>
        (Action<PosixSignalContext>)Property(token.GetType(), "Handler").GetValue(token)!;
}
