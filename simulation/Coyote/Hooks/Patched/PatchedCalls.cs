// Coyote brings its own models of tasks, locks and events, and its rewriter redirects the calls that it knows. That list has no end, it
// cannot reach into libraries, and several models are wrong. So a test runs the real .NET instead, on a patched core library. There
// all pool work, timers, clocks, random numbers and blocking waits end in a few methods, which first ask this class. Coyote only chooses
// the next thread.
//
// An answer of null lets the patched method continue as usual. Any other answer is its result.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Answers the calls that the threads of a schedule make to .NET.</summary>
internal static class PatchedCalls
{
    internal static readonly object Done = true;

    private static readonly FieldInfo? Hook =
        RuntimeMembers.FindField(RuntimeMembers.FindType(PatchedFiles.HookType), PatchedFiles.ScheduleField);

    private static readonly Func<int, object?, object?, object?, object?> Receiver = Receive;

    // On one processor, .NET would run parallel loops in sequence.
    private static readonly object Processors = Math.Max(2, Environment.ProcessorCount);

    [ThreadStatic]
    private static bool _isInstalled;

    /// <summary>Whether this process runs on a core library that asks schedules.</summary>
    internal static bool IsAvailable => Hook is not null;

    /// <summary>Receives the calls of this thread from now on.</summary>
    internal static void Install()
    {
        if (!_isInstalled)
        {
            _isInstalled = true;
            Hook?.SetValue(null, Receiver);
        }
    }

    private static object? Receive(int call, object? first, object? second, object? third)
    {
        if (ScheduleThread.Current is not { } thread)
        {
            return null;
        }

        // A nested call comes from Coyote, from a hook or from a specification monitor, and not from the code under test.
        bool isNested = thread.IsInScheduler;
        if ((BlockingCall)call == BlockingCall.InitializeClass)
        {
            return isNested ? null : thread.Schedule.Classes.Initialize(thread, (nint)first!);
        }

        using ScheduleThread.Scope scheduler = thread.EnterScheduler();
        if ((BlockingCall)call == BlockingCall.EnterHeldLock)
        {
            return isNested ? null : ScheduleLocks.EnterHeld(first!, second, third);
        }

        if (!thread.Schedule.IsRunning)
        {
            return AnswerAfterEnd(call, first, isNested);
        }

        // A specification monitor runs inside the scheduler. It may read the clock or complete a task, but cannot wait.
        object? answer = AnswerAtOnce(thread, (InterceptedCall)call, first, second, third);
        if (answer is null && !isNested)
        {
            answer = call < (int)BlockingCall.EnterMonitor ? Answer(thread, (InterceptedCall)call, first, second)
                : Answer(thread, (BlockingCall)call, first, second, third);
            thread.IsCalledByUser = false;
        }

        return answer;
    }

    private static object? AnswerAtOnce(ScheduleThread thread, InterceptedCall call, object? first, object? second, object? third) =>
        call switch
        {
            InterceptedCall.QueueWork => Queue(thread.Schedule, first!),
            InterceptedCall.ChangeTimer => thread.Schedule.Timers.Change(first!, (uint)second!, (uint)third!),
            InterceptedCall.DeleteTimer => thread.Schedule.Timers.Delete(first!),
            InterceptedCall.HoldTimer => ScheduleTimers.Hold(first!),
            InterceptedCall.GetUtcNow or InterceptedCall.GetTimestamp or InterceptedCall.GetTickCount or InterceptedCall.GetTickCount64 =>
                thread.Schedule.Time.Read(thread, call),
            _ => null,
        };

    private static object? Queue(Schedule schedule, object work)
    {
        schedule.Hidden.NoteWork(work);
        return schedule.Threads.Queue(work);
    }

    private static object? Answer(ScheduleThread thread, InterceptedCall call, object? first, object? second) => call switch
    {
        InterceptedCall.NewGuid => thread.Schedule.Random.NextGuid(),
        InterceptedCall.NextNumber => thread.Schedule.Random.Next(call),
        InterceptedCall.FillNumbers => thread.Schedule.Random.FillSpanAt((nint)first!),
        InterceptedCall.FillSecret => thread.Schedule.Random.Fill((nint)first!, (int)second!),
        InterceptedCall.GetVariable => InterceptedTimers.VariableOf((string?)first),
        InterceptedCall.OpenFile => new LocalSecrets().AddFile(first as string),
        InterceptedCall.StartThread => thread.Schedule.Threads.Start(thread, (Thread)first!),
        InterceptedCall.Sleep => thread.Schedule.Waits.Sleep(thread, (int)first!),
        InterceptedCall.CreateHandle when first!.GetType().Name == "SafeSocketHandle" => Refusal.Of("a real socket"),
        InterceptedCall.ExitProcess or InterceptedCall.FailFast => Refusal.OfExit(first),
        _ => null,
    };

    private static object? Answer(ScheduleThread thread, BlockingCall call, object? first, object? second, object? third) => call switch
    {
        // Once no paused thread holds the lock, .NET takes it as usual.
        BlockingCall.EnterMonitor => thread.Schedule.Locks.Enter(thread, first, Timeout.Infinite) ? null : false,
        BlockingCall.TryEnterMonitor => thread.Schedule.Locks.Enter(thread, first, second as int? ?? 0) ? null : false,
        BlockingCall.EnterLock => thread.Schedule.Locks.Enter(thread, first, (int)second!) ? null : ScheduleLocks.NoOwner,
        BlockingCall.WaitForPulse => thread.Schedule.Locks.WaitForPulse(thread, first, (int)second!),
        BlockingCall.Pulse or BlockingCall.PulseAll => thread.Schedule.Locks.Pulse(first, call == BlockingCall.PulseAll),
        BlockingCall.WaitOne => thread.Schedule.Handles.WaitOne((WaitHandle)first!, (int)second!),
        BlockingCall.WaitMultiple => thread.Schedule.Handles.Wait((WaitHandle[]?)first, (bool)second!, (int)third!),
        BlockingCall.Signal => thread.Schedule.Handles.Signal((WaitHandle)first!, second as int? ?? 1),
        BlockingCall.SignalAndWait => thread.Schedule.Handles.SignalAndWait((WaitHandle?)first, (WaitHandle?)second, (int)third!),
        BlockingCall.Join => thread.Schedule.Threads.Join((Thread)first!, (int)second!),
        BlockingCall.Yield => thread.Schedule.Waits.Sleep(thread, 0),

        // .NET's own waits spin briefly before they block, and pass a negative threshold for sleeping.
        BlockingCall.Spin => thread.Schedule.Waits.Spin(thread, mayLast: (int)first! >= 0),
        BlockingCall.Interrupt => Refusal.Of("Thread.Interrupt"),
        BlockingCall.RegisterWait => Refusal.Of("ThreadPool.RegisterWaitForSingleObject"),
        BlockingCall.GetProcessorCount => Processors,
        BlockingCall.IsPoolThread when thread.IsOfPool && first == Thread.CurrentThread => true,

        // The real pool must not replace a thread that only seems to be its own.
        BlockingCall.NotifyBlocked => false,
        _ => null,
    };

    // Coyote interrupts the threads that are left, and they run their finally blocks. Nothing that they start may reach the next schedule.
    private static object? AnswerAfterEnd(int call, object? first, bool isNested) =>
        ((InterceptedCall)call, (BlockingCall)call) switch
        {
            // Work is dropped, unless it is Coyote's own. A wait would never end, so it throws. The two enums have no value in common.
            (InterceptedCall.QueueWork or InterceptedCall.ChangeTimer, _) => CoyoteInternals.HoldsRuntimeLock ? null : Done,
            _ when isNested => null,
            (InterceptedCall.StartThread, _) or (_, BlockingCall.WaitForPulse or BlockingCall.WaitMultiple or BlockingCall.Join) =>
                throw new ThreadInterruptedException(),
            (InterceptedCall.ExitProcess or InterceptedCall.FailFast, _) => throw new ThreadInterruptedException(),
            (InterceptedCall.Sleep, _) when first is not 0 => throw new ThreadInterruptedException(),
            (_, BlockingCall.WaitOne) => throw new ThreadInterruptedException(),
            _ => null,
        };
}
