using System.IO.MemoryMappedFiles;

namespace SimGraph.HostedPrograms;

internal static class Mapping
{
    /// <summary>Counts its starts in two files, and flushes only one of them.</summary>
    public static int CountStarts(string folder)
    {
        using var first = MemoryMappedFile.CreateFromFile(Path.Join(folder, "flushed"), FileMode.OpenOrCreate, null, sizeof(int));
        using var second = MemoryMappedFile.CreateFromFile(Path.Join(folder, "unflushed"), FileMode.OpenOrCreate, null, sizeof(int));
        using MemoryMappedViewAccessor flushed = first.CreateViewAccessor(), unflushed = second.CreateViewAccessor();
        int starts = flushed.ReadInt32(0);
        Console.WriteLine($"{starts} {(unflushed.ReadInt32(0) == starts ? "kept" : "lost")}");
        unflushed.Flush();
        unflushed.Write(0, starts + 1);
        flushed.Write(0, starts + 1);
        flushed.Flush();
        Thread.Sleep(Timeout.Infinite);
        return 0;
    }
}
