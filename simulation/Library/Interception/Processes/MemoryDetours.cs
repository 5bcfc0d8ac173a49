// The moment of a garbage collection is not part of a run, so nothing may show it. A finalizer would also run outside the run, and for a
// process that has crashed.

using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Native;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

#pragma warning disable CA1816 // The objects are those of the run.

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Hides the garbage collector from a run, and what the real process uses.</summary>
internal static class MemoryDetours
{
    private const string ProcessType = "System.Diagnostics.Process, System.Diagnostics.Process";
    private const long Installed = KernelTexts.MemoryBytes, Used = 64 << 20;

    private static readonly Type MemoryData = RuntimeMembers.Type("System.GCMemoryInfoData");

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(PatchedFiles.HookType, "Create")]
    [Detour("System.Threading.TimerHolder", ".ctor")]
    private static void Hold(object created)
    {
        GC.SuppressFinalize(created);
        if (created is SafeHandle handle && !StaticFields.IsInSharedInitializer)
        {
            Run.Process.Part<NativeHandles>().Add(handle);
        }
    }

    // These create objects without a constructor.
    [Detour("System.Object", "MemberwiseClone")]
    private static bool Clone(object original, out object? result)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        result = original is Array ? null : WithoutFinalizer(InterceptedRun.Copy(original));
        return result is not null;
    }

    [Replaces("System.Runtime.CompilerServices.RuntimeHelpers", "GetUninitializedObject")]
    private static object Allocate(Type type)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return WithoutFinalizer(RuntimeHelpers.GetUninitializedObject(type));
    }

    [Detour("System.Threading.ThreadLocal`1", "Initialize")]
    private static void CreateLocal(object local) => Run.Part<ThreadLocals>().Add(local);

    [Replaces("System.Runtime.GCSettings", "set_LatencyMode")]
    [Replaces("System.GC", "WaitForPendingFinalizers")]
    [Replaces("System.GC", "ReRegisterForFinalize")]
    [Replaces("System.GC", "AddMemoryPressure")]
    [Replaces("System.GC", "RemoveMemoryPressure")]
    private static void Ignore()
    {
    }

    // These keep the suspended calls for a debugger, and would count as the program's readings of the clock.
    [Replaces("System.Threading.Tasks.Task", "ReplaceOrAddRuntimeAsyncContinuationTimestamp")]
    [Replaces("System.Threading.Tasks.Task", "TryAddRuntimeAsyncContinuationChainTimestamps")]
    [Replaces("System.Threading.Tasks.Task", "UpdateRuntimeAsyncTaskTimestamp")]
    private static void TimeCall()
    {
    }

    [Replaces("System.GC", "GetTotalMemory")]
    [Replaces("System.GC", "GetTotalAllocatedBytes")]
    [Replaces("System.Environment", "get_WorkingSet")]
    private static long GetUsed() => Used;

    [Replaces(ProcessType, "GetProcessInfo")]
    private static object DescribeProcess()
    {
        Type type = typeof(Process).Assembly.GetType("System.Diagnostics.ProcessInfo", throwOnError: true)!;
        object sizes = Activator.CreateInstance(type, nonPublic: true)!;
        FieldInfo[] fields = Array.FindAll(type.GetFields(RuntimeMembers.Any), static one => one.FieldType == typeof(long));
        Array.ForEach(fields, one => one.SetValue(sizes, Used));
        return sizes;
    }

    [Replaces(ProcessType, "GetWorkingSetLimits")]
    private static void GetLimits(Process process, out nint least, out nint most) => (least, most) = (0, nint.MaxValue);

    [Replaces("System.GC", "CollectionCount")]
    [Replaces(ProcessType, "get_HandleCount")]
    private static int CountCollections() => 0;

    [Replaces(ProcessType, "get_Threads")]
    private static ProcessThreadCollection GetThreads() => new([]);

    // The runtime itself counts these for the real process, so a run has no such measurements.
    [Detour("System.Diagnostics.Metrics.MeterListener, System.Diagnostics.DiagnosticSource", "EnableMeasurementEvents")]
    private static bool Measure(MeterListener listener, Instrument? instrument) => instrument is { Meter.Name: "System.Runtime" }
        && instrument.Name.Split('.') is [_, "jit" or "assembly" or "monitor" or "timer", ..];

    [Replaces("System.GC", "GetTotalPauseDuration")]
    [Replaces("System.AppDomain", "get_MonitoringTotalProcessorTime")]
    [Replaces(ProcessType, "get_TotalProcessorTime")]
    [Replaces(ProcessType, "get_UserProcessorTime")]
    [Replaces(ProcessType, "get_PrivilegedProcessorTime")]
    private static TimeSpan GetPauses() => TimeSpan.Zero;

    [Replaces("System.GC", "GetGCMemoryInfo")]
    private static GCMemoryInfo Describe()
    {
        object data = Activator.CreateInstance(MemoryData, nonPublic: true)!;
        RuntimeMembers.Field(MemoryData, "_totalAvailableMemoryBytes").SetValue(data, Installed);
        RuntimeMembers.Field(MemoryData, "_highMemoryLoadThresholdBytes").SetValue(data, Installed / 10 * 9);
        return Unsafe.As<object, GCMemoryInfo>(ref data);
    }

    private static object WithoutFinalizer(object created)
    {
        GC.SuppressFinalize(created);
        return created;
    }

    // The thread of the test outlives the run, and its values would keep the whole run in memory.
    private sealed class ThreadLocals : List<object>, IDisposable
    {
        public void Dispose() => ForEach(static local =>
        {
            Type type = local.GetType().Name == typeof(ThreadLocal<>).Name ? local.GetType() : local.GetType().BaseType!;
            if (RuntimeMembers.FindField(type, "ts_slotArray")?.GetValue(null) is Array slots
                && ~(int)RuntimeMembers.Field(type, "_idComplement").GetValue(local)! is >= 0 and int id && id < slots.Length
                && RuntimeMembers.Read(slots.GetValue(id), "Value") is { } slot)
            {
                RuntimeMembers.Field(slot.GetType(), "_slotArray").SetValue(slot, null);
                Array.Clear(slots, id, 1);
            }
        });
    }
}
