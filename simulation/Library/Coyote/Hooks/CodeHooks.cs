using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Hooks.Patched;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Hooks;

/// <summary>What the rewritten copies of a test's assemblies call. The build inserts the calls (SimGraph.CoyoteRewriter).</summary>
internal static class CodeHooks
{
    // This many lines with long loops fit into the steps of a schedule.
    private const int LinesPerLimit = 20;

    public static void Read(string memory, string place) => Access(StepKind.Read, memory, place);

    public static void Write(string memory, string place) => Access(StepKind.Write, memory, place);

    public static void ReadCollection(object? collection, string method, string place) => Call(collection, isWrite: false, method, place);

    public static void ChangeCollection(object? collection, string method, string place) => Call(collection, isWrite: true, method, place);

    /// <summary>Precedes the call of a collection through a delegate.</summary>
    public static void UseCollection(object? collection, bool isWrite, string method) => Call(collection, isWrite, method, "a delegate");

    /// <summary>Precedes any other use of state that threads may share, such as the call of a package.</summary>
    public static void Use(string action, string place)
    {
        if (CanSwitch() && StepLog.TryCountUse(action, place))
        {
            Access(StepKind.Use, action, place);
        }
    }

    /// <summary>If nothing under a lock has been a step, no attempt to enter it could ever fail.</summary>
    public static void LeaveLock()
    {
        if (ScheduleThread.Current is { } thread && thread.StepOfSynchronization == thread.Schedule.Steps)
        {
            Switch();
        }
    }

    /// <summary>Precedes the call of a lock, an atomic operation or another object that is made for threads.</summary>
    public static void Synchronize(string action, string place)
    {
        if (ScheduleThread.Current is { } thread)
        {
            Access(StepKind.Wait, action, place);
            thread.Schedule.Threads.JoinEnded();
            (thread.IsCalledByUser, thread.StepOfSynchronization) = (true, thread.Schedule.Steps);
        }
    }

    /// <summary>A scheduling point that the report does not show.</summary>
    public static void Switch()
    {
        if (CanSwitch())
        {
            SchedulingPoint.Interleave();
        }
    }

    public static void Await(string action, string place) => StepLog.Add(StepKind.Wait, action, place);

    /// <summary>Receives each task that rewritten code gets, so that the end of the test finds the forgotten ones.</summary>
    public static void Track(object? result)
    {
        if (ScheduleThread.Current is { Schedule.IsRunning: true } thread)
        {
            using ScheduleThread.Scope scheduler = thread.EnterScheduler();
            if ((result as Task ?? RuntimeMembers.Read(result, "_obj")) is Task { IsCompletedSuccessfully: false } task)
            {
                CoyoteInternals.RegisterKnownControlledTask(thread.Schedule.Runtime, task);
            }
        }
    }

    /// <summary>Receives each task that rewritten code does not await or return at once.</summary>
    public static void NoteCall(object? task, RuntimeTypeHandle caller, string place)
    {
        if (ScheduleThread.Current is { Schedule.IsRunning: true } thread)
        {
            thread.Schedule.Statics.Calls.Add(task, caller, place);
        }
    }

    public static void Refuse(string subject)
    {
        if (ScheduleThread.Current is not null)
        {
            Refusal.Of(subject);
        }
    }

    /// <summary>Begins a handler, which must not swallow the exception that ends the threads of a schedule.</summary>
    public static void Catch() => ScheduleThread.Current?.Schedule.ThrowIfEnded();

    public static void EnterInitializer() => CountInitializer(1);

    public static void LeaveInitializer() => CountInitializer(-1);

    private static void CountInitializer(int change)
    {
        if (ScheduleThread.Current is { } thread)
        {
            thread.Initializers += change;
            thread.Schedule.Classes.ChangeDepth(thread, change);
        }
    }

    private static bool CanSwitch()
    {
        if (ScheduleThread.Current is { } thread)
        {
            return !thread.IsInScheduler && !thread.IsAtomic && thread.Schedule.IsRunning;
        }

        // Coyote's runtime flows to the callbacks that a test has registered, but not to finalizers.
        if (Schedule.Latest is { IsRunning: true } schedule && schedule.Runtime == CoyoteInternals.RuntimeOfContext)
        {
            Refusal.Of("a thread outside the test that calls its code");
        }

        return false;
    }

    private static void Call(object? target, bool isWrite, string method, string place)
    {
        // The build knows what a method does with another object of .NET, but not with one of a subclass.
        bool isChanged = isWrite && target is not null && method.AsSpan(0, method.IndexOf('.', StringComparison.Ordinal) + 1)
            is [.. var type, _] && type.SequenceEqual(target.GetType().Name);
        if ((isChanged ? target : CollectionCalls.CollectionOf(target)) is { } collection && CanSwitch())
        {
            CollectionCalls.Check(collection, isWrite, method, place);
            if (TryCountAccess(method, place))
            {
                StepLog.Approach();
                CollectionCalls.Interleave(collection, isWrite, method, place);
                StepLog.Add(isWrite ? StepKind.Write : StepKind.Read, $"a {collection.GetType().Name.Split('`')[0]}", place);
            }
        }
        else if (target?.GetType().Namespace == "System.Collections.Concurrent")
        {
            Switch();
        }
    }

    private static bool TryCountAccess(string memory, string place) =>
        StepLog.TryCountAccess(memory, place, ScheduleThread.Current!.Schedule.Time.StepLimit / LinesPerLimit);

    private static void Access(StepKind kind, string memory, string place)
    {
        // The watch pauses a thread for a few steps, in which the others must get far.
        if ((kind == StepKind.Wait || !AccessWatch.IsOn) && CanSwitch()
            && (kind is not (StepKind.Read or StepKind.Write) || TryCountAccess(memory, place)))
        {
            StepLog.Approach();
            SchedulingPoint.Interleave();
            StepLog.Add(kind, memory, place);
            if (kind == StepKind.Write)
            {
                ScheduleThread.Current!.Yields = 0;
            }
        }
    }
}
