using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Finds the writable memory that a process has touched. Servers reserve far more than they use.</summary>
internal static class WritablePages
{
    public const int RangeBytesMax = 64 << 10;

    private const int PageBytes = SharedPages.PageBytes, EntriesPerRead = 8192;
    private const ulong PresentOrSwapped = 3UL << 62;

    /// <summary>Returns null if the kernel does not show its page tables.</summary>
    public static List<(long Start, int Bytes)>? Of(int thread)
    {
        using SafeFileHandle table = RealFiles.OpenForReading($"/proc/{thread}/pagemap");
        if (table.IsInvalid)
        {
            return null;
        }

        List<(long Start, int Bytes)> ranges = [];
        ulong[] buffer = new ulong[EntriesPerRead];
        foreach (string line in File.ReadAllLines($"/proc/{thread}/maps"))
        {
            if (line.Split([' ', '-'], 3) is not [var first, var last, [_, 'w', ..]])
            {
                continue;
            }

            for (long address = Convert.ToInt64(first, 16), end = Convert.ToInt64(last, 16); address < end;)
            {
                Span<ulong> entries = buffer.AsSpan(0, (int)Math.Min(buffer.Length, (end - address) / PageBytes));
                RandomAccess.Read(table, MemoryMarshal.AsBytes(entries), address / PageBytes * sizeof(ulong));
                for (int i = 0; i < entries.Length; i++, address += PageBytes)
                {
                    if ((entries[i] & PresentOrSwapped) != 0)
                    {
                        Add(ranges, address);
                    }
                }
            }
        }

        return ranges;
    }

    private static void Add(List<(long Start, int Bytes)> ranges, long page)
    {
        if (ranges is [.., (var start, < RangeBytesMax and var bytes)] && start + bytes == page)
        {
            ranges[^1] = (start, bytes + PageBytes);
            return;
        }

        ranges.Add((page, PageBytes));
    }
}
