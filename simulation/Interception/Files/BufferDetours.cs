using System.IO.MemoryMappedFiles;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Refuses writes to the buffer or the mapped view of a real file. They make no native call, but reach the file later.</summary>
internal static class BufferDetours
{
    private const string Mapped = "System.IO.MemoryMappedFiles", Accessor = "System.IO.UnmanagedMemoryAccessor";
    private const string Buffered = "System.IO.Strategies.BufferedFileStreamStrategy";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour("System.IO.StreamWriter", "Write")]
    [Detour("System.IO.StreamWriter", "WriteLine")]
    [Detour("System.IO.StreamWriter", "WriteAsync")]
    [Detour("System.IO.StreamWriter", "WriteLineAsync")]
    private static void WriteText(StreamWriter writer) => WriteBytes(writer.BaseStream as FileStream);

    [Detour(Buffered, "Write")]
    [Detour(Buffered, "WriteByte")]
    [Detour(Buffered, "WriteAsync")]
    private static void WriteBytes(object? stream)
    {
        while (RuntimeMembers.Read(stream, "_strategy") is { } inner)
        {
            stream = inner;
        }

        if (RuntimeMembers.Read(stream, "_fileHandle") is SafeFileHandle { IsClosed: false } file && !InterceptedRun.IsSimulated(file))
        {
            FileDetours.Changed(file);
        }
    }

    [Detour($"{Mapped}.MemoryMappedViewAccessor, {Mapped}", ".ctor")]
    [Detour($"{Mapped}.MemoryMappedViewStream, {Mapped}", ".ctor")]
    private static void CreateView(object view) => Run.Part<OwnViews>().Add(view);

    [Detour(Accessor, "Write")]
    [Detour(Accessor, "WriteArray")]
    [Detour("System.IO.UnmanagedMemoryStream", "Write")]
    [Detour("System.IO.UnmanagedMemoryStream", "WriteByte")]
    private static void WriteView(object view)
    {
        if (view is MemoryMappedViewAccessor or MemoryMappedViewStream && !Run.Part<OwnViews>().Contains(view))
        {
            throw Run.Refuse("changes a file that was mapped outside the run", "map it in the run");
        }
    }

    private sealed class OwnViews : HashSet<object>;
}
