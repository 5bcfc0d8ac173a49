// Most methods of .NET use runtime-async. The runtime decides where such a method continues after the awaited task has ended, and again
// whenever a method returns to its caller. The JIT compiler may inline that method, and then takes another way to the same decision. All
// ways must agree, or a run would depend on which code has been optimized.

using System.Runtime.CompilerServices;
using SimGraph.Simulation.Interception.Processes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Continues runtime-async methods at once wherever a server does. See <see cref="InlineContinuations"/>.</summary>
internal static class RuntimeAsyncDetours
{
    private const string Services = "System.Runtime.CompilerServices";
    private const string FrameType = $"{Services}.Continuation, System.Private.CoreLib";

    private static readonly Type FlagsType = RuntimeMembers.Type($"{Services}.ContinuationFlags");
    private static readonly int OnPool = (int)Enum.Parse(FlagsType, "ContinueOnThreadPool");
    private static readonly int InContext = (int)Enum.Parse(FlagsType, "ContinueOnCapturedSynchronizationContext");

    private static InterceptedRun Run => InterceptedRun.Current;

    // An inlined method returns to its caller with an await that looks like one with ForceYielding.
    [Detour($"{Services}.AsyncHelpers", "SwitchToContinuationContext")]
    private static void ReturnFromInlined() => Run.Baton.EnsureSelf().IsReturning = true;

    [Detour($"{Services}.RuntimeAsyncTaskContinuation", "QueueIfNecessary")]
    private static bool ResumeAfterTask(object frame, bool mayRunInline, out bool result)
    {
        ProcessTrails.NoteResuming(frame);
        RunThread self = Run.Baton.EnsureSelf();
        (result, mayRunInline, self.IsReturning) = (Run.World.IsUnwinding, mayRunInline || self.IsReturning, false);
        if (result || !mayRunInline)
        {
            return result;
        }

        var task = (Task)RuntimeMembers.Read(frame, "RuntimeAsyncTask")!;
        ref int flags = ref Unsafe.As<Frame>(frame).Flags;
        if (OwnerOf(task, flags, RuntimeMembers.Read(frame, "ContinuationContext")) is not { } owner)
        {
            return false;
        }

        // .NET uses the object again for a later await, so it clears the flags before it resumes the method.
        flags &= ~(OnPool | InContext);
        InlineContinuations.RunAs(owner, task);
        return result = true;
    }

    [Detour($"{Services}.AsyncHelpers/RuntimeAsyncTask`1", "QueueContinuationFollowUpActionIfNecessary")]
    private static bool ResumeCaller(object task, object frame, out bool result)
    {
        result = false;
        int flags = Unsafe.As<Frame>(frame).Flags;
        if (Run.World.IsUnwinding || SynchronizationContext.Current is not { } context
            || OwnerOf((Task)task, flags, (flags & InContext) == 0 ? null : GetContinuationContext(frame)) is not { } owner)
        {
            return false;
        }

        // The runtime resumes the caller right after the callee, unless the caller belongs to another simulated task.
        if (result = owner != context || owner != Run.World.Scheduler.Current)
        {
            FrameOf((Task)task) = frame;
            InlineContinuations.RunAs(owner, task);
        }

        return true;
    }

    // Returns null if .NET should decide.
    private static SimulatedTask? OwnerOf(Task task, int flags, object? context) =>
        (flags & OnPool) != 0 ? Run.Continuations.FindOwner(task)
        : (flags & InContext) != 0 && context is SimulatedTask captured && captured != SynchronizationContext.Current
            && Run.Continuations.MayRunAs(captured) ? captured : null;

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern object? GetContinuationContext([UnsafeAccessorType(FrameType)] object frame);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_stateObject")]
    private static extern ref object? FrameOf(Task task);

    /// <summary>The first fields of a suspended call. Its type has no metadata, so reflection cannot read it.</summary>
    internal sealed class Frame
    {
#pragma warning disable CS0649 // The runtime creates the objects.
        public object? Next;
        public nint ResumeInfo;
        public int Flags;
#pragma warning restore CS0649
    }
}
