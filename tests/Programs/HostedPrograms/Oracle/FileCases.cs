using Microsoft.Win32.SafeHandles;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>The content of files, and open handles.</summary>
internal static class FileCases
{
    public static void Modes(string folder)
    {
        foreach (FileMode mode in Enum.GetValues<FileMode>())
        {
            File.WriteAllText($"{folder}/{mode}", "abc");
            Print($"{mode} existing", () => Open($"{folder}/{mode}", mode));
            Print($"{mode} missing", () => Open($"{folder}/no{mode}", mode));
            Print($"{mode} in a missing folder", () => Open($"{folder}/no/file", mode));
            Print($"{mode} below a file", () => Open($"{folder}/{mode}/file", mode));
            Print($"{mode} folder", () => Open(folder, mode));
        }

        static (long, long) Open(string path, FileMode mode)
        {
            using var file = new FileStream(path, mode, FileAccess.Write);
            return (file.Length, file.Position);
        }
    }

    public static void Sharing(string folder)
    {
        string path = $"{folder}/file";
        File.WriteAllText(path, "abc");
        (FileAccess, FileShare)[] ways =
        [
            (FileAccess.Read, FileShare.None), (FileAccess.Read, FileShare.Read), (FileAccess.Write, FileShare.Read),
            (FileAccess.ReadWrite, FileShare.ReadWrite),
        ];
        foreach ((FileAccess access, FileShare share) in ways)
        {
            using FileStream first = File.Open(path, FileMode.Open, access, share);
            foreach ((FileAccess otherAccess, FileShare otherShare) in ways)
            {
                Print(
                    $"{access} {share}, {otherAccess} {otherShare}",
                    () => File.Open(path, FileMode.Open, otherAccess, otherShare).Dispose());
            }
        }

        using (File.Open(path, FileMode.Open, FileAccess.Read, FileShare.None))
        {
            Print("overwrite while locked", () => File.WriteAllText(path, "x"));
        }

        Print("content", () => File.ReadAllText(path));
    }

    public static void AppendTruncateAndHoles(string folder)
    {
        string path = $"{folder}/file";
        File.AppendAllText(path, "ab");
        File.AppendAllText(path, "cd");
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0);
        Print("end", () => (file.Seek(0, SeekOrigin.End), file.ReadByte()));
        file.SetLength(1);
        file.SetLength(3);
        file.Position = 5;
        Print("beyond the end", () => (file.ReadByte(), file.Length));
        file.WriteByte(9);
        Print("content", () => Convert.ToHexString(File.ReadAllBytes(path)));
        Print("before the start", () => file.Seek(-1, SeekOrigin.Begin));
    }

    public static async Task RandomAccessCalls(string folder)
    {
        using SafeFileHandle file = File.OpenHandle($"{folder}/file", FileMode.Create, FileAccess.ReadWrite, preallocationSize: 4_096);
        Print("preallocated", () => RandomAccess.GetLength(file));
        await RandomAccess.WriteAsync(file, ["ab"u8.ToArray(), "cde"u8.ToArray()], fileOffset: 2);
        RandomAccess.FlushToDisk(file);
        byte[] first = new byte[3], second = new byte[9];
        Print("scatter", () => (RandomAccess.Read(file, [first, second], 1), Convert.ToHexString([.. first, .. second])));
        Print("beyond the end", () => RandomAccess.Read(file, first, 100));
        RandomAccess.Write(file, ReadOnlySpan<byte>.Empty, 100);
        Print("after an empty write", () => RandomAccess.GetLength(file));
    }

    public static void AHandleAllowsOnlyItsAccess(string folder)
    {
        using SafeFileHandle writer = File.OpenHandle($"{folder}/file", FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
        using SafeFileHandle reader = File.OpenHandle($"{folder}/file", share: FileShare.ReadWrite);
        Print("read", () => RandomAccess.Read(writer, new byte[1], 0));
        Print("write", () => RandomAccess.Write(reader, "a"u8, 0));
        Print("truncate", () => RandomAccess.SetLength(reader, 1));
        Print("read a folder", () => File.ReadAllText(folder));
    }

    public static void AnOpenFileOutlivesItsName(string folder)
    {
        string path = $"{folder}/file";
        using var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        file.Write("abc"u8);
        File.Delete(path);
        File.WriteAllText(path, "other");
        file.Write("d"u8);
        file.Flush(flushToDisk: true);
        Print("lengths", () => (file.Length, new FileInfo(path).Length));

        using FileStream replaced = File.OpenRead(path);
        File.WriteAllText($"{folder}/new", "new");
        File.Move($"{folder}/new", path, overwrite: true);
        Print("replaced", () => ((char)replaced.ReadByte(), File.ReadAllText(path)));
    }

    public static void DeleteOnClose(string folder)
    {
        using (File.Create($"{folder}/file", 1, FileOptions.DeleteOnClose))
        {
            Print("open", () => File.Exists($"{folder}/file"));
        }

        Print("closed", () => File.Exists($"{folder}/file"));
    }

    public static void Copies(string folder)
    {
        string installed = typeof(Uri).Assembly.Location;
        File.Copy(installed, $"{folder}/a");
        File.Copy($"{folder}/a", $"{folder}/b");
        Print("equal", () => File.ReadAllBytes($"{folder}/b").AsSpan().SequenceEqual(File.ReadAllBytes(installed)));
        File.WriteAllText($"{folder}/short", "abc");
        Print("onto a file", () => File.Copy($"{folder}/short", $"{folder}/b"));
        Print("overwrite", () => File.Copy($"{folder}/short", $"{folder}/b", overwrite: true));
        Print("onto itself", () => File.Copy($"{folder}/b", $"{folder}/b", overwrite: true));
        Print("onto a folder", () => File.Copy($"{folder}/b", folder, overwrite: true));
        Print("missing", () => File.Copy($"{folder}/no", $"{folder}/c"));
        Print("content", () => File.ReadAllText($"{folder}/b"));
    }

    public static void TemporaryFiles()
    {
        string file = Path.GetTempFileName();
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simgraph-oracle-");
        Print("file and folder", () => (new FileInfo(file).Length, new FileInfo(file).UnixFileMode, folder.UnixFileMode));
        File.Delete(file);
        folder.Delete();
    }

    public static void FreeSpace(string folder)
    {
        var drive = new DriveInfo(folder);
        Print("plausible", () => drive.AvailableFreeSpace > 0 && drive.TotalFreeSpace <= drive.TotalSize);
        Print("missing", () => new DriveInfo($"{folder}/no").TotalSize);
    }
}
