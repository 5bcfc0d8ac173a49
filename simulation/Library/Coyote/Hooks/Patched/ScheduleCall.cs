// Coyote brings its own models of tasks, locks and events, and its rewriter redirects the calls that it knows. That list has no end, it
// cannot reach into libraries, and several models are wrong. So a test runs the real .NET instead, on a patched core library. There all
// pool work, timers, clocks, random numbers and blocking waits end in a few methods, whose detours ask the schedule. Coyote only chooses
// the next thread.
//
// In the classes of a schedule, an answer of null lets the patched method continue as usual.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>A call of .NET by a thread that may belong to a schedule. Until it is disposed, the thread takes no steps of its own.</summary>
internal readonly struct ScheduleCall : IDisposable
{
    internal static readonly object Done = true;

    private static readonly FieldInfo? Table =
        RuntimeMembers.FindField(RuntimeMembers.FindType(PatchedFiles.HookType), PatchedFiles.ScheduleField);

    [ThreadStatic]
    private static bool _isInstalled;

    private readonly ScheduleThread? _thread;
    private readonly bool _isNested;
    private readonly bool _isRunning;
    private readonly bool _mayWait;

    private ScheduleCall(bool mayWait)
    {
        // A nested call comes from Coyote, from a hook or from a specification monitor, and not from the code under test.
        _thread = ScheduleThread.Current;
        (_isNested, _mayWait) = (_thread is { IsInScheduler: true }, mayWait);
        _thread?.SchedulerDepth += 1;
        _isRunning = _thread is { Schedule.IsRunning: true };
    }

    /// <summary>Whether this process runs on a core library that asks schedules.</summary>
    internal static bool IsAvailable => Table is not null;

    /// <summary>The thread, if the schedule answers this call.</summary>
    internal ScheduleThread? Thread => _isRunning && !(_isNested && _mayWait) ? _thread : null;

    internal Schedule? Schedule => Thread?.Schedule;

    /// <summary>Whether Coyote has interrupted the threads that are left, which now run their finally blocks.</summary>
    internal bool IsAfterEnd => _thread is not null && !_isRunning;

    /// <summary>Receives the calls of this thread from now on.</summary>
    internal static void Install()
    {
        if (!_isInstalled)
        {
            _isInstalled = true;
            Table?.SetValue(null, Detours.All);

            // The threads of a schedule may outlive it, so its end is not counted.
            if (IsAvailable)
            {
                PatchedRuntime.CountRuns(1);
            }
        }
    }

    /// <summary>Begins a call that is answered even for a specification monitor, which may read the clock or complete a task.</summary>
    internal static ScheduleCall AtOnce() => new(mayWait: false);

    /// <summary>Begins a call that is answered only for the code under test.</summary>
    internal static ScheduleCall OfTest() => new(mayWait: true);

    /// <summary>Begins such a call that would never end once the schedule is over, and so throws then.</summary>
    internal static ScheduleCall OfWait()
    {
        var call = new ScheduleCall(mayWait: true);
        if (call is { IsAfterEnd: true, _isNested: false })
        {
            call.Dispose();
            throw new ThreadInterruptedException();
        }

        return call;
    }

    internal static bool Is<T>(object? answer, out T result)
    {
        result = answer is null ? default! : (T)answer;
        return answer is not null;
    }

    public void Dispose()
    {
        _thread?.SchedulerDepth -= 1;
        if (_mayWait)
        {
            Thread?.IsCalledByUser = false;
        }
    }

    private static class Detours
    {
        internal static readonly nint[]? All = PatchedRuntime.DetoursIn(typeof(ScheduleCall).Assembly, PatchedFiles.ScheduleField);
    }
}
