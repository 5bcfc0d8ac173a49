using System.IO.MemoryMappedFiles;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using static System.IO.MemoryMappedFiles.MemoryMappedFileAccess;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Maps the files of a machine's disk, and creates and flushes their views.</summary>
internal static class MappingDetours
{
    private const string Mapped = "System.IO.MemoryMappedFiles", View = $"{Mapped}.MemoryMappedView, {Mapped}";

    private static InterceptedRun Run => InterceptedRun.Current;

    private static FileMappings Mappings => Run.Part<FileMappings>();

    [Replaces($"{Mapped}.MemoryMappedFile, {Mapped}", "CreateCore")]
    private static SafeMemoryMappedFileHandle Create(
        SafeFileHandle? handle, string? name, HandleInheritability inheritability, MemoryMappedFileAccess access,
        MemoryMappedFileOptions options, long capacity)
    {
        if (name is not null)
        {
            throw OperatingSystem.IsWindows() ? Run.Refuse($"creates the shared memory '{name}' on the real computer", "give it no name")
                : new PlatformNotSupportedException("Named maps are not supported.");
        }

        if ((handle is null ? null : MappedRange.Writes(access) ? FileDetours.Changed(handle) : FileDetours.Find(handle)) is { } open)
        {
            return Map(handle!, open, access, capacity);
        }

        // Even a map that cannot write makes its file as long as its capacity.
        if (handle is not null && access != Read && capacity > InterceptedRun.Really(() => RandomAccess.GetLength(handle)))
        {
            _ = FileDetours.Changed(handle);
        }

        SafeMemoryMappedFileHandle real = InterceptedRun.Really(() =>
            handle is null ? MemoryMappedFile.CreateNew(null, capacity, access, options, inheritability)
            : MemoryMappedFile.CreateFromFile(handle, null, capacity, access, inheritability, leaveOpen: true)).SafeMemoryMappedFileHandle;
        Run.Part<HarmlessMaps>().Add(real);
        return real;
    }

    [Detour(View, "CreateView")]
    private static bool CreateView(
        SafeMemoryMappedFileHandle handle, MemoryMappedFileAccess access, long offset, long size, out object? result)
    {
        ObjectDisposedException.ThrowIf(handle.IsClosed, handle);
        result = Mappings.RangeOf(handle) is { } map ? ViewOf(map, access, offset, size)
            : access == Read || Run.Part<HarmlessMaps>().Contains(handle) ? null
            : throw Run.Refuse("changes a file that was mapped outside the run", "map it in the run");
        return result is not null;
    }

    // As msync does, it flushes only the pages of the view.
    [Replaces(View, "Flush")]
    private static void Flush(object view)
    {
        if (Mappings.RangeOf(HandleOf(view)) is { Access: not CopyOnWrite, File.File.IsWritable: true } range && range.Start < range.End)
        {
            FileCalls.Check(range.File.Mapping!.Store(range.Start, range.End, range.File), range.File.Path);
            bool isClean = range.File.File.Inode!.Unflushed.Count == 0;
            FileCalls.Run(isClean ? default : FileCalls.Overlay.Flush(range.File.File, range.Pages), range.File.Path);
        }
    }

    private static SafeMemoryMappedFileHandle Map(SafeFileHandle handle, OpenedFile open, MemoryMappedFileAccess access, long capacity)
    {
        if (open.File.Inode is null)
        {
            throw open.Text is null && !open.IsDevice ? new UnauthorizedAccessException() : Run.Refuse($"maps {open.Path}");
        }

        ArgumentOutOfRangeException.ThrowIfLessThan(access == Read && capacity > open.File.Length
            ? throw new ArgumentException("The capacity of a map for reading must not exceed the size of the file.") : capacity,
            open.File.Length, nameof(capacity));
        open.Run(file => capacity > file.Length ? FileCalls.Overlay.Truncate(file, capacity) : default);
        FileMapping mapping = Mappings.Ensure(open, capacity);
        mapping.Extend(capacity <= mapping.Reserved ? capacity
            : throw Run.Refuse($"maps {open.Path} again after it has grown beyond {mapping.Reserved} bytes", "close its views first"));

        // The run owns the memory, so the code gets a handle that releases nothing.
        var borrowed = (SafeMemoryMappedFileHandle)InterceptedRun.Copy(mapping.Handle);
        OwnsHandle(borrowed) = false;
        Mappings.Add(new MappedRange(borrowed, handle, open, 0, capacity, access));
        return borrowed;
    }

    // The memory is larger than the map, and allows more.
    private static object ViewOf(MappedRange map, MemoryMappedFileAccess access, long offset, long size)
    {
        static bool Executes(MemoryMappedFileAccess access) => access is ReadExecute or ReadWriteExecute;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset, map.End);
        long end = size == 0 ? map.End : offset + size;
        bool writes = MappedRange.Writes(access), isEmpty = offset == end;
        bool mapForbids = (writes && !MappedRange.Writes(map.Access)) || (Executes(access) && !Executes(map.Access));
        bool fileForbids = !map.File.File.IsReadable || (writes && !map.File.File.IsWritable);
        if (size > map.End - offset || mapForbids || (!isEmpty && fileForbids))
        {
            throw new UnauthorizedAccessException();
        }

        FileMapping mapping = map.File.Mapping!;
        mapping.Load();
        object view = InterceptedRun.Really(() => CreateView(
            null, mapping.Handle, access switch { ReadExecute => Read, ReadWriteExecute => ReadWrite, _ => access },
            offset == end ? mapping.Reserved : offset, end - offset));
        ViewDetours.Allow(HandleOf(view));
        Mappings.Add(map with { Handle = HandleOf(view), Start = offset, End = end, Access = access });
        return view;
    }

    private static SafeHandle HandleOf(object view) => (SafeHandle)RuntimeMembers.Field(view.GetType(), "_viewHandle").GetValue(view)!;

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    [return: UnsafeAccessorType(View)]
    private static extern object CreateView(
        [UnsafeAccessorType(View)] object? type, SafeMemoryMappedFileHandle handle, MemoryMappedFileAccess access, long offset, long size);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_ownsHandle")]
    private static extern ref bool OwnsHandle(SafeHandle handle);

    /// <summary>The maps that the run has made without a file, or of a real file that they cannot change.</summary>
    private sealed class HarmlessMaps : HashSet<SafeMemoryMappedFileHandle>;
}
