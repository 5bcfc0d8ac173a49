using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>
/// The memory that SQLite has allocated in one process. New bytes are zero, so that nothing that an earlier run has left reaches a file.
/// </summary>
internal sealed unsafe class SqliteHeap
{
    private readonly Dictionary<nint, nuint> _sizes = [];

    /// <summary>Implements <c>realloc</c>. Returns 0 if out of memory.</summary>
    public nint Resize(nint block, nuint size)
    {
        nuint before = SizeOf(block);
        nint resized;
        try
        {
            resized = (nint)NativeMemory.Realloc((void*)block, size);
        }
        catch (OutOfMemoryException)
        {
            return 0;
        }

        _sizes.Remove(block);
        _sizes[resized] = size;
        NativeMemory.Clear((byte*)resized + before, size - Math.Min(size, before));
        return resized;
    }

    public nuint SizeOf(nint block) => _sizes.GetValueOrDefault(block);

    public void Free(nint block)
    {
        _sizes.Remove(block);
        NativeMemory.Free((void*)block);
    }

    public void FreeAll()
    {
        foreach (nint block in _sizes.Keys)
        {
            NativeMemory.Free((void*)block);
        }

        _sizes.Clear();
    }
}
