using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>A thread that the code under test starts. It runs the body of an operation of Coyote, which calls its own delegate.</summary>
internal sealed class StartedThread
{
    private readonly object _settings;
    private readonly Delegate _start;
    private readonly object? _argument;

    // The system abandons the mutexes of a thread a moment after Join has returned. This one shows when that has happened.
    private Mutex? _lastMutex;

    private StartedThread(Thread thread, object settings)
    {
        (Thread, _settings) = (thread, settings);
        (_start, _argument) = ((Delegate)FieldOf("_start").GetValue(settings)!, FieldOf("_startArg").GetValue(settings));
    }

    internal Thread Thread { get; }

    /// <summary>The assembly of its delegate.</summary>
    internal Assembly Owner => _start.Method.Module.Assembly;

    internal Delegate Body => _start;

    internal bool BelongsToProcess { get; } = ScheduleThread.Current!.Schedule.Tasks.IsForProcess;

    internal bool HasEnded { get; private set; }

    /// <summary>Returns null if the thread has been started before.</summary>
    internal static StartedThread? Of(Thread thread) =>
        RuntimeMembers.Field(typeof(Thread), "_startHelper").GetValue(thread) is { } settings ? new StartedThread(thread, settings) : null;

    public override string ToString() =>
        $"a thread of {WaitingMethod.NameOf(_start.Method)}{(SourceLines.Of(_start.Method, 0) is { } line ? $" at {line}" : null)}";

    internal void Start(object runtime)
    {
        // Coyote renames the thread, and starts it with the context of the caller.
        string? name = Thread.Name;
        using AsyncFlowControl? flow = FieldOf("_executionContext").GetValue(_settings) is null ? ExecutionContext.SuppressFlow() : null;
        CoyoteInternals.StartOperation(runtime, (ThreadStart)Run, isContinuation: false);
        Thread.Name = name;
    }

    /// <summary>Gives Coyote this thread in place of a new one.</summary>
    internal Thread Adopt(ParameterizedThreadStart body)
    {
        FieldOf("_start").SetValue(_settings, body);
        return Thread;
    }

    /// <summary>If its delegate has returned, blocks until the real thread is gone too.</summary>
    internal void JoinIfEnded()
    {
        if (Interlocked.Exchange(ref _lastMutex, null) is not { } last)
        {
            return;
        }

        using ScheduleThread.Scope real = ScheduleThread.Current!.EnterScheduler();
        Thread.Join();
        try
        {
            last.WaitOne();
        }
        catch (AbandonedMutexException)
        {
            last.ReleaseMutex();
            last.Dispose();
        }
    }

    private FieldInfo FieldOf(string name) => RuntimeMembers.Field(_settings.GetType(), name);

    private void Run()
    {
        (_start as ThreadStart)?.Invoke();
        (_start as ParameterizedThreadStart)?.Invoke(_argument);
        (_lastMutex, HasEnded) = (new Mutex(initiallyOwned: true), true);
        if (ScheduleThread.Current is { Schedule.IsRunning: true } thread)
        {
            thread.Schedule.Handles.WakeAll();
        }
    }
}
