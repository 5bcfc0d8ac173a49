// .NET runs a static constructor under a lock of its own, which no interrupt ends. If the constructor waits, and Coyote switches to a
// thread that needs the class, that thread would block there for good. So it waits in the schedule instead.
//
// Reflection and thread-static fields reach that lock through native code, without asking. HangWatch ends such a schedule.

using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Coyote.Rewriting;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The classes whose static constructors the threads of a schedule run or wait for.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal sealed class ScheduleClasses(Schedule schedule)
{
    private readonly Dictionary<nint, ScheduleThread> _initializers = [];
    private readonly Dictionary<ScheduleThread, nint> _awaited = [];

    /// <summary>How many static constructors each thread is in. Another thread reads it.</summary>
    private readonly ConcurrentDictionary<Thread, int> _depths = [];

    /// <summary>The name of a class for whose static constructor a thread waits, or null.</summary>
    internal string? AwaitedName => _awaited.Values.Select(static type => Type.GetTypeFromHandle(HandleOf(type))?.Name).FirstOrDefault();

    /// <summary>Whether a static constructor has begun, but not ended, on any other thread.</summary>
    internal bool IsInitializingBeside(Thread thread) => _depths.Any(other => other.Key != thread && other.Value > 0);

    /// <summary>Notes that the calling thread enters a static constructor (1), or leaves it (-1).</summary>
    internal void Count(ScheduleThread thread, int change)
    {
        using ScheduleThread.Scope scheduler = thread.EnterScheduler();
        _depths[Thread.CurrentThread] = _depths.GetValueOrDefault(Thread.CurrentThread) + change;
    }

    /// <summary>Runs the static constructor of a class, or waits for the thread that does. Call it outside the scheduler.</summary>
    internal object? Initialize(ScheduleThread thread, nint type)
    {
        RuntimeTypeHandle handle;
        using (thread.EnterScheduler())
        {
            if (!schedule.IsRunning || schedule.IsFormer)
            {
                return null;
            }

            if (!_initializers.TryAdd(type, thread))
            {
                return WaitFor(thread, type);
            }

            handle = HandleOf(type);
            Count(thread, 1);
        }

        try
        {
            RuntimeHelpers.RunClassConstructor(handle);
            return null;
        }
        finally
        {
            // The threads of an ended schedule run concurrently.
            using ScheduleThread.Scope scheduler = thread.EnterScheduler();
            if (schedule.IsRunning)
            {
                _initializers.Remove(type);
                Count(thread, -1);
            }
        }
    }

    private static RuntimeTypeHandle HandleOf(nint type) => RuntimeTypeHandle.FromIntPtr(type);

    private object? WaitFor(ScheduleThread thread, nint type)
    {
        // If constructors need each other, .NET lets the last thread use the unfinished class.
        for (nint next = type; _initializers.TryGetValue(next, out ScheduleThread? owner); next = _awaited.GetValueOrDefault(owner))
        {
            if (owner == thread)
            {
                return next == type ? null : PatchedCalls.Done;
            }
        }

        _awaited[thread] = type;
        schedule.Waits.Until(() => !_initializers.ContainsKey(type), Timeout.Infinite);
        _awaited.Remove(thread);
        return null;
    }
}
