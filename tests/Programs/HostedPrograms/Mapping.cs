using System.IO.MemoryMappedFiles;

namespace SimGraph.HostedPrograms;

internal static class Mapping
{
    public static int Run(string folder)
    {
        string path = Path.Join(folder, "mapped");
        using var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0);
        using var map = MemoryMappedFile.CreateFromFile(
            file, null, 10_000, MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: false);
        using MemoryMappedViewAccessor part = map.CreateViewAccessor(5_000, 10);
        part.Write(0, (byte)1);
        using MemoryMappedViewAccessor whole = map.CreateViewAccessor();
        using MemoryMappedViewAccessor copy = map.CreateViewAccessor(0, 0, MemoryMappedFileAccess.CopyOnWrite);
        file.Position = 5_000;
        Console.WriteLine($"other view {whole.ReadByte(5_000)}, read {file.ReadByte()}");
        file.WriteByte(2);
        copy.Write(5_001, (byte)9);
        Console.WriteLine($"written {part.ReadByte(1)}, private {copy.ReadByte(5_001)}");
        file.Close();
        part.Write(2, (byte)3);
        part.Flush();
        Console.WriteLine($"after close {Convert.ToHexString(File.ReadAllBytes(path), 5_000, 3)}");
        return 0;
    }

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
