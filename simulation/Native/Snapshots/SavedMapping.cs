using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>The content of shared memory that only native processes can reach, such as the buffers of PostgreSQL.</summary>
internal sealed class SavedMapping
{
    private const int Page = SharedPages.PageBytes;
    private const int PagesMax = 1 << 19;

    private readonly MemoryMaps.Mapping _mapping;
    private readonly List<(long Address, byte[] Bytes)> _parts = [];

    /// <exception cref="TracingException">The memory cannot be saved.</exception>
    public SavedMapping(Tracee process, MemoryMaps.Mapping mapping, SharedPages staging, SavedMemory memory)
    {
        _mapping = mapping;
        Require(Length / Page <= PagesMax && mapping.IsWritable);

        // Reading the unused pages would allocate them.
        byte[] resident = new byte[Length / Page];
        staging.ClearStaged();
        long staged = staging.Stage(resident);
        process.Require("mincore", mapping.Start, Length, staged);
        Require(process.TryRead(staged, resident) && !HasSwappedPages(process));
        foreach (Range pages in ((ReadOnlySpan<byte>)resident).Split((byte)0))
        {
            (int first, int count) = pages.GetOffsetAndLength(resident.Length);
            if (count > 0)
            {
                _parts.Add((mapping.Start + ((long)first * Page), memory.Allocate((long)count * Page)));
                Require(process.TryRead(_parts[^1].Address, _parts[^1].Bytes));
            }
        }
    }

    private long Length => _mapping.End - _mapping.Start;

    public void Restore(Tracee process)
    {
        const int RemovesPages = 9;
        process.Require("madvise", _mapping.Start, Length, RemovesPages);
        Require(_parts.TrueForAll(part => process.TryWrite(part.Address, part.Bytes)));
    }

    // Such a page looks unused.
    private static bool HasSwappedPages(Tracee process) => !RealKernel.ReadText($"/proc/{process.Id}/smaps_rollup")
        .Replace(" ", string.Empty, StringComparison.Ordinal).Contains("\nSwap:0kB", StringComparison.Ordinal);

    private static void Require(bool holds)
    {
        if (!holds)
        {
            throw new TracingException("the shared memory of a server cannot be copied");
        }
    }
}
