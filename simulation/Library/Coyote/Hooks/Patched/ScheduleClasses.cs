// .NET runs a static constructor under a lock of its own, which no interrupt ends. If the constructor waits, and Coyote switches to a
// thread that needs the class, that thread would block there for good. So it waits in the schedule instead.
//
// Reflection and thread-static fields reach that lock through native code, without asking. BlockedThreadWatch ends such a schedule.

using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The classes whose static constructors the threads of a schedule run or wait for.</summary>
internal sealed class ScheduleClasses(Schedule schedule)
{
    private readonly Dictionary<nint, ScheduleThread> _threadByClass = [];
    private readonly Dictionary<ScheduleThread, nint> _awaited = [];

    /// <summary>How many static constructors each thread is in. Another thread reads it.</summary>
    private readonly ConcurrentDictionary<Thread, int> _depths = [];

    /// <summary>The name of a class for whose static constructor a thread waits, or null.</summary>
    internal string? AwaitedName => _awaited.Values.Select(NameOf).FirstOrDefault();

    /// <summary>The name of a class whose static constructor has begun but not ended, or null. Reflection hides the name.</summary>
    internal string? UnfinishedName => _depths.All(static thread => thread.Value == 0) ? null
        : _threadByClass.Keys.Select(NameOf).FirstOrDefault() ?? "a class";

    internal bool IsInitializing => _depths.Any(static thread => thread.Value > 0);

    /// <summary>Whether a static constructor has begun, but not ended, on any other thread.</summary>
    internal bool IsInitializingBeside(Thread thread) => _depths.Any(other => other.Key != thread && other.Value > 0);

    /// <summary>Notes that the calling thread enters a static constructor (1), or leaves it (-1).</summary>
    internal void ChangeDepth(ScheduleThread thread, int change)
    {
        using ScheduleThread.Scope scheduler = thread.EnterScheduler();
        _depths[Thread.CurrentThread] = _depths.GetValueOrDefault(Thread.CurrentThread) + change;
        schedule.Tasks.CountInitializer(change);
    }

    /// <summary>Runs the static constructor of a class, or waits for the thread that does. Call it outside the scheduler.</summary>
    internal object? Initialize(ScheduleThread thread, nint type)
    {
        RuntimeTypeHandle handle;
        using (thread.EnterScheduler())
        {
            if (!schedule.IsRunning)
            {
                return null;
            }

            if (!_threadByClass.TryAdd(type, thread))
            {
                return WaitFor(thread, type);
            }

            handle = HandleOf(type);
            ChangeDepth(thread, 1);
        }

        try
        {
            StaticFields.RunShared(() => RuntimeHelpers.RunClassConstructor(handle));
            return null;
        }
        finally
        {
            // The threads of an ended schedule run concurrently.
            using ScheduleThread.Scope scheduler = thread.EnterScheduler();
            if (schedule.IsRunning)
            {
                _threadByClass.Remove(type);
                ChangeDepth(thread, -1);
            }
        }
    }

    /// <summary>Lets a thread wait while another runs the static constructor of a class.</summary>
    internal void Await(ScheduleThread thread, nint type, Func<bool> isReady)
    {
        _awaited[thread] = type;
        schedule.Waits.Until(isReady, Timeout.Infinite);
        _awaited.Remove(thread);
    }

    private static RuntimeTypeHandle HandleOf(nint type) => RuntimeTypeHandle.FromIntPtr(type);

    private static string? NameOf(nint type) => Type.GetTypeFromHandle(HandleOf(type))?.Name;

    private object? WaitFor(ScheduleThread thread, nint type)
    {
        // If constructors need each other, .NET lets the last thread use the unfinished class.
        for (nint next = type; _threadByClass.TryGetValue(next, out ScheduleThread? owner); next = _awaited.GetValueOrDefault(owner))
        {
            if (owner == thread)
            {
                // The same thread: .NET handles the recursion. A cycle through other threads: skip the call, which would block.
                return next == type ? null : ScheduleCall.Done;
            }
        }

        Await(thread, type, () => !_threadByClass.ContainsKey(type));
        return null;
    }
}
