using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Answers the calls that <see cref="CoreStateStubs"/> adds. Zero and null leave the answer to the runtime.</summary>
internal static unsafe class CoreStateCalls
{
    /// <summary>Call before any object is hashed, because its hash code would change.</summary>
    public static void Install()
    {
        RuntimeHelpers.RunClassConstructor(typeof(ObjectHashes).TypeHandle);
        RuntimeHelpers.RunClassConstructor(typeof(HashSeed).TypeHandle);

        // Loads the assemblies that the handlers need: loading one later would call a handler that is being compiled.
        _ = AnswerCollector(CollectorCall.ReferWeakly, null, null);
        _ = AddedMembers.Hide(Type.EmptyTypes);
        _ = CountAllocations(false);
        Set(CoreStateStubs.HashCode, (delegate*<object?, int>)&HashCodeOf);
        Set(CoreStateStubs.ThreadId, (delegate*<object, int>)&ThreadIdOf);
        Set(CoreStateStubs.TaskId, (delegate*<object?, int>)&NextTaskId);
        Set(CoreStateStubs.ArrayPool, (delegate*<object, object?>)&ArrayPoolOf);
        Set(CoreStateStubs.LockObject, (delegate*<object?, object?>)&LockObjectOf);
        Set(CoreStateStubs.OpenMutex, (delegate*<object?, int, int, object?>)&MutexCalls.Answer);
        Set(CoreStateStubs.UseType, (delegate*<object?, bool>)&UsedStatics.UseType);
        Set(CoreStateStubs.UseInstance, (delegate*<object?, bool>)&UsedStatics.UseInstance);
        Set(CoreStateStubs.UseModule, (delegate*<object?, bool>)&UsedStatics.UseModule);
        Set(CoreStateStubs.HidesFrame, (delegate*<object, bool>)&HidesFrame);
        Set(CoreStateStubs.HideMembers, (delegate*<object, object>)&AddedMembers.Hide);
        Set(CollectorStubs.Pointer, (delegate*<CollectorCall, object?, object?, bool>)&AnswerCollector);
        Set(CoreStateStubs.AllocatedBytes, (delegate*<object?, int, long>)&AllocatedBytes);
        Set(SystemCallStubs.CountAllocations, (delegate*<bool, bool>)&CountAllocations);
    }

    private static bool AnswerCollector(CollectorCall call, object? subject, object? dependent)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        return Caller.Process?.Core.Heap.Answer(call, subject, dependent) ?? false;
    }

    private static int HashCodeOf(object? subject)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        return subject is null ? 0 : ObjectHashes.Of(subject, Caller.Process?.Core);
    }

    private static int ThreadIdOf(object thread)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        return Caller.Process?.Core.IdOf((Thread)thread) ?? 0;
    }

    private static long AllocatedBytes(object? unused, int ofProcess) => ThreadControl.Self?.Allocations.Read(ofProcess != 0) ?? 0;

    private static bool CountAllocations(bool counts)
    {
        AllocationMeter? meter = ThreadControl.Self?.Allocations;
        bool hasCounted = meter?.Stop() == true;
        if (counts)
        {
            meter!.Start();
        }

        return hasCounted;
    }

    private static int NextTaskId(object? unused) => Caller.Process?.Core.NextTaskId() ?? 0;

    private static object? ArrayPoolOf(object element)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        return Caller.Process?.Core.ArrayPoolOf((Type)element);
    }

    // Types and string literals outlive a process, and so would a lock that it holds when it crashes.
    private static object? LockObjectOf(object? subject)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        return subject is string or Type && Caller.Process is { } process ? process.Core.LockObjectOf(subject) : subject;
    }

    private static bool HidesFrame(object method) => Caller.Process is not null && !StableFrames.Contains((MethodBase)method);

    // Without a private runtime there is no such field, which SimulatorHook reports.
    private static void Set(string name, void* handler) =>
        typeof(object).Assembly.GetType(HookType.FullName)?.GetField(name, BindingFlags.Public | BindingFlags.Static)!
            .SetValue(null, (nint)handler);
}
