using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Coyote.Hooks.Patched.ScheduleCall;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Gives the thread pool, the timers, the clocks, the random numbers and the static fields of .NET to a schedule.</summary>
internal static class ProcessDetours
{
    private const string Threading = "System.Threading", EnvironmentType = "System.Environment";

    // Nothing that the threads of an ended schedule start may reach the next one, unless it is Coyote's own.
    private static bool DropsWork => !CoyoteInternals.HoldsRuntimeLock;

    private static StaticFields? Fields => ScheduleThread.Current?.Schedule.Statics;

    [Detour($"{Threading}.ThreadPoolWorkQueue", "Enqueue")]
    [Detour($"{Threading}.ThreadPoolWorkQueue", "EnqueueAtHighPriority")]
    [Detour($"{Threading}.Tasks.ThreadPoolTaskScheduler", "QueueTask")]
    private static bool Queue(object queue, object work)
    {
        using ScheduleCall call = AtOnce();
        call.Schedule?.Hidden.NoteWork(work);
        call.Schedule?.Threads.Queue(work);
        return call.Schedule is not null || (call.IsAfterEnd && DropsWork);
    }

    // Every task without a delegate begins here, among them that of each async method.
    [Detour($"{Threading}.Tasks.Task", ".ctor", IsExact = true)]
    private static void CreateTask(object task)
    {
        if (ScheduleThread.Current is { IsInScheduler: false, Schedule: { IsRunning: true } schedule })
        {
            schedule.Tasks.Add((Task)task);
        }
    }

    [Detour($"{Threading}.Tasks.Task", "ContinueWithCore")]
    private static void ContinueWith(object task, object continuation) => CreateTask(continuation);

    [Detour(RuntimeTimers.TypeName, "Change")]
    private static bool ChangeTimer(object timer, uint dueMilliseconds, uint periodMilliseconds, out bool result)
    {
        using ScheduleCall call = AtOnce();
        return Is(call.IsAfterEnd && DropsWork ? true
            : call.Schedule?.Timers.Change(timer, dueMilliseconds, periodMilliseconds), out result);
    }

    [Detour($"{Threading}.TimerQueue", "DeleteTimer")]
    private static void DeleteTimer(object queue, object timer)
    {
        using ScheduleCall call = AtOnce();
        call.Schedule?.Timers.Delete(timer);
    }

    // The finalizer would stop a forgotten timer at a moment that no trace can repeat.
    [Detour($"{Threading}.TimerHolder", ".ctor")]
    private static void HoldTimer(object holder)
    {
        if (ScheduleThread.Current is not null)
        {
#pragma warning disable CA1816 // The object is the runtime's.
            GC.SuppressFinalize(holder);
#pragma warning restore CA1816
        }
    }

    [Detour("System.DateTime", "get_UtcNow")]
    private static bool GetUtcNow(out DateTime result) => Is(ReadClock()?.Utc, out result);

    [Detour("System.Diagnostics.Stopwatch", "GetTimestamp")]
    private static bool GetTimestamp(out long result) =>
        Is(ReadClock()?.Ticks * (Stopwatch.Frequency / TimeSpan.TicksPerSecond), out result);

    [Detour(EnvironmentType, "get_TickCount64")]
    private static bool GetTickCount64(out long result) => Is(ReadClock()?.Ticks / TimeSpan.TicksPerMillisecond, out result);

    [Detour(EnvironmentType, "get_TickCount")]
    private static bool GetTickCount(out int result) => Is((int?)(ReadClock()?.Ticks / TimeSpan.TicksPerMillisecond), out result);

    [Detour("System.Guid", "NewGuid")]
    private static bool NewGuid(out Guid result) => Is(RandomOfTest()?.NextGuid(), out result);

    [Detour(InterceptedRandom.Generator, "NextUInt64")]
    private static bool Next(out ulong result) => Is(RandomOfTest()?.Next(), out result);

    [Detour(InterceptedRandom.Generator, "NextBytes")]
    private static bool Fill(object generator, Span<byte> bytes)
    {
        InterceptedRandom? random = RandomOfTest();
        random?.Fill(bytes);
        return random is not null;
    }

    [Detour(InterceptedRandom.SecretGenerator, "GetBytes")]
    private static bool FillSecret(nint address, int length)
    {
        InterceptedRandom? random = RandomOfTest();
        random?.FillSecret(address, length);
        return random is not null;
    }

    // A default host watches its settings with a thread. This variable makes it use a timer instead, which the schedule ignores.
    [Detour(EnvironmentType, "GetEnvironmentVariable", IsExact = true)]
    private static bool GetVariable(string? name, out string? result) =>
        Is(name == "DOTNET_USE_POLLING_FILE_WATCHER" && IsOfTest() ? "1" : null, out result);

    // Every computer gives the same verdict, and .NET runs parallel loops in parallel.
    [Detour(EnvironmentType, "get_ProcessorCount")]
    private static bool GetProcessorCount(out int result)
    {
        result = new MachineOptions().Processors;
        return IsOfTest();
    }

    [Detour("System.IO.Strategies.FileStreamHelpers", "ValidateArguments")]
    private static void OpenFile(string? path)
    {
        using ScheduleCall call = OfTest();
        (call.Thread is null ? null : new LocalSecrets())?.AddFile(path);
    }

    [Detour(EnvironmentType, "Exit")]
    private static void Exit(int code) => FailFast($"{code}");

    [Detour(EnvironmentType, "FailFast")]
    private static void FailFast(string? message)
    {
        using ScheduleCall call = OfWait();
        if (call.Thread is not null)
        {
            Refusal.OfExit(message);
        }
    }

    [Detour("System.Runtime.CompilerServices.InitHelpers", "InitClassSlow")]
    private static bool InitializeReally(nint type) =>
        ScheduleThread.Current is { IsInScheduler: false } thread && thread.Schedule.Classes.Initialize(thread, type) is not null;

    [Replaces(PatchedFiles.HookType, "FindField")]
    private static ref byte FindField(RuntimeTypeHandle type, string field, long hash) =>
        ref Fields is { } fields ? ref fields.Find(type, field, hash) : ref Unsafe.NullRef<byte>();

    [Replaces(PatchedFiles.HookType, "DivertInitializer")]
    private static bool Divert(RuntimeTypeHandle type) => Fields is not null && StaticFields.Diverts(type);

    [Replaces(PatchedFiles.HookType, "IsInRun")]
    private static bool IsInSchedule() => Fields is not null;

    [Detour("System.Runtime.CompilerServices.RuntimeHelpers", "RunClassConstructor")]
    private static bool Initialize(RuntimeTypeHandle type) => type.Value != 0 && Fields?.Initialize(type) is true;

    [Detour("System.Reflection.RtFieldInfo", "GetValue")]
    private static bool GetValue(object field, out object? result) =>
        (result = null) is null && Fields?.TryGetValue((FieldInfo)field, out result) is true;

    [Detour("System.Reflection.RtFieldInfo", "SetValue")]
    private static bool SetValue(object field, object? owner, object? value) => Fields?.TrySetValue((FieldInfo)field, value) is true;

    private static (DateTime Utc, long Ticks)? ReadClock()
    {
        using ScheduleCall call = AtOnce();
        return call.Schedule?.Time.Read(call.Thread!);
    }

    private static InterceptedRandom? RandomOfTest()
    {
        using ScheduleCall call = OfTest();
        return call.Schedule?.Random;
    }

    private static bool IsOfTest() => RandomOfTest() is not null;
}
