using System.IO.MemoryMappedFiles;

namespace SimGraph.HostedPrograms.Oracle;

internal static class MappingCases
{
    public static void ViewsReadsAndWritesAgree(string folder)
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
    }
}
