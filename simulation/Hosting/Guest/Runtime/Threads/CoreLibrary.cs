// Members of System.Private.CoreLib that are not public. Each is listed in PrivateMembers, so the patcher has checked that it exists.

using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Verdicts.Causes;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Gives the simulator access to the runtime's thread pool, timers and signals.</summary>
internal static class CoreLibrary
{
    private const BindingFlags Any = BindingFlags.Static | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
    private static readonly Assembly Library = typeof(object).Assembly;

    private static readonly Action<object, Thread> Dispatch =
        MethodOf("System.Threading.ThreadPoolWorkQueue", "DispatchWorkItem").CreateDelegate<Action<object, Thread>>();

    private static readonly Action<Thread> ResetContext =
        typeof(ExecutionContext).GetMethod("ResetThreadPoolThread", Any)!.CreateDelegate<Action<Thread>>();

    private static readonly Action<Thread> ResetThread =
        typeof(Thread).GetMethod("ResetThreadPoolThread", Any)!.CreateDelegate<Action<Thread>>();

    private static readonly PropertyInfo IsPoolThread = typeof(Thread).GetProperty("IsThreadPoolThread")!;
    private static readonly FieldInfo ThreadBody = TypeOf("System.Threading.Thread+StartHelper").GetField("_start", Any)!;
    private static readonly FieldInfo LockEvent = typeof(Lock).GetField(RuntimeProfile.Current.LockEvent, Any)!;
    private static readonly Type TimerQueue = TypeOf("System.Threading.TimerQueue");
    private static readonly Array TimerQueues = (Array)TimerQueue.GetProperty("Instances", Any)!.GetValue(null)!;

    private static readonly ConstructorInfo NewTimerQueue =
        TimerQueue.GetConstructors(Any).Single(static constructor => !constructor.IsStatic);

    private static readonly FieldInfo TimerThreshold = TimerQueue.GetField("_currentAbsoluteThreshold", Any)!;

    private static readonly FieldInfo TimerState = TypeOf("System.Threading.TimerQueueTimer").GetField("_state", Any)!;

    private static readonly FieldInfo TimerDuration = TimerState.DeclaringType!.GetField("_dueTime", Any)!;

    private static readonly FieldInfo TimerStart = TimerState.DeclaringType!.GetField(ThreadingStubs.TimerStartField, Any)!;

    /// <summary>Limits the number of concurrent processes: each needs its own processor for its timers, and 0 is the simulator's.</summary>
    public static int ProcessorsMax => TimerQueues.Length;

    private static System.Collections.IDictionary SignalRegistrations =>
        (System.Collections.IDictionary)typeof(PosixSignalRegistration).GetField("s_registrations", Any)!.GetValue(null)!;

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
        Type pool = TypeOf("System.Threading.PortableThreadPool");
        pool.GetField("_waitThreadsHead", Any)!.SetValue(pool.GetField("ThreadPoolInstance", Any)!.GetValue(null), null);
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

    private static Delegate CallbackOf(object timer) => (Delegate)timer.GetType().GetField("_timerCallback", Any)!.GetValue(timer)!;

    private static IEnumerable<object> PendingTimers(int processor)
    {
        foreach (string list in (string[])["_shortTimers", "_longTimers"])
        {
            object? timer = TimerQueue.GetField(list, Any)!.GetValue(TimerQueues.GetValue(processor));
            while (timer is not null)
            {
                yield return timer;
                timer = timer.GetType().GetField("_next", Any)!.GetValue(timer);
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
               where (PosixSignal)token.GetType().GetProperty("Signal", Any)!.GetValue(token)! == signal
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
        (Action<PosixSignalContext>)token.GetType().GetProperty("Handler", Any)!.GetValue(token)!;

    private static Type TypeOf(string name) => Library.GetType(name, throwOnError: true)!;

    private static MethodInfo MethodOf(string type, string name) => TypeOf(type).GetMethod(name, Any)!;
}
