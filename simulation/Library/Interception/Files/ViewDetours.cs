// A store to a mapped view makes no native call. So a run gets no pointer into a view from outside it, unless the view is known to be
// read-only. The methods that take a pointer only to read are called outside the run.

using System.IO.MemoryMappedFiles;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Refuses writes to the views that were mapped outside the run.</summary>
internal static class ViewDetours
{
    private const string Mapped = "System.IO.MemoryMappedFiles", Buffer = "System.Runtime.InteropServices.SafeBuffer";
    private const string Accessor = "System.IO.UnmanagedMemoryAccessor", ViewStream = "System.IO.UnmanagedMemoryStream";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour(Buffer, "Write")]
    [Detour(Buffer, "WriteSpan")]
    [Detour(Buffer, "AcquirePointer")]
    [Detour("System.Runtime.InteropServices.SafeHandle", "DangerousGetHandle")]
    public static void Change(object handle)
    {
        if (handle is SafeMemoryMappedViewHandle view && !Run.Part<HarmlessViews>().Contains(view))
        {
            throw Run.Refuse("could change a file that was mapped outside the run", "map it in the run");
        }
    }

    [Detour(Buffer, ".ctor")]
    public static void Allow(object? handle) => _ = handle is SafeMemoryMappedViewHandle view && Run.Part<HarmlessViews>().Add(view);

    [Detour($"{Mapped}.MemoryMappedViewAccessor, {Mapped}", "get_SafeMemoryMappedViewHandle")]
    [Detour($"{Mapped}.MemoryMappedViewStream, {Mapped}", "get_SafeMemoryMappedViewHandle")]
    private static void GetHandle(object view) => Allow(
        view is MemoryMappedViewAccessor { CanWrite: false } or MemoryMappedViewStream { CanWrite: false }
            ? RuntimeMembers.Read(view, "_buffer") : null);

    [Replaces(Accessor, "ReadByte")]
    private static byte ReadByte(UnmanagedMemoryAccessor view, long position) => Read(view, position, static (v, at) => v.ReadByte(at));

    [Replaces(Accessor, "ReadInt16")]
    private static short ReadInt16(UnmanagedMemoryAccessor view, long position) => Read(view, position, static (v, at) => v.ReadInt16(at));

    [Replaces(Accessor, "ReadInt32")]
    private static int ReadInt32(UnmanagedMemoryAccessor view, long position) => Read(view, position, static (v, at) => v.ReadInt32(at));

    [Replaces(Accessor, "ReadInt64")]
    private static long ReadInt64(UnmanagedMemoryAccessor view, long position) => Read(view, position, static (v, at) => v.ReadInt64(at));

    [Replaces(Accessor, "ReadDecimal")]
    private static decimal ReadDecimal(UnmanagedMemoryAccessor view, long position) =>
        Read(view, position, static (v, at) => v.ReadDecimal(at));

    [Detour(ViewStream, "ReadByte")]
    private static bool ReadByte(UnmanagedMemoryStream stream, out int result)
    {
        result = stream is MemoryMappedViewStream ? Read(stream, 0, static (view, _) => view.ReadByte()) : 0;
        return stream is MemoryMappedViewStream;
    }

    [Detour(ViewStream, "ReadCore")]
    private static bool ReadBytes(UnmanagedMemoryStream stream, Span<byte> target, out int result)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        result = stream is MemoryMappedViewStream ? stream.Read(target) : 0;
        return stream is MemoryMappedViewStream;
    }

    private static T Read<TView, T>(TView view, long position, Func<TView, long, T> read)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return read(view, position);
    }

    /// <summary>The views that the run has mapped, and those that cannot be written.</summary>
    private sealed class HarmlessViews : HashSet<SafeMemoryMappedViewHandle>;
}
