namespace SimGraph.HostedPrograms;

/// <summary>Exercises temporary files, copies, moves and timestamps. The output is the same on a real system.</summary>
internal static class FileOperations
{
    public static int Run(string folder)
    {
        string temporary = Directory.CreateTempSubdirectory().FullName;
        Directory.SetCurrentDirectory(temporary);
        string file = Path.GetTempFileName();
        File.WriteAllText(file, "old");
        File.Move(file, "a");
        File.WriteAllText("b", "new");
        File.Replace("b", "a", "backup");
        Console.WriteLine($"replaced: {File.ReadAllText(Path.Join(temporary, "a"))} {File.ReadAllText("backup")}");

        string large = typeof(Uri).Assembly.Location;
        File.Copy(large, "copy");
        File.Copy("copy", "second");
        Console.WriteLine($"copied: {File.ReadAllBytes("second").AsSpan().SequenceEqual(File.ReadAllBytes(large))}");

        File.SetLastWriteTimeUtc("a", new DateTime(2001, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        int year = File.GetLastWriteTimeUtc("a").Year;
        File.AppendAllText("a", "er");
        Console.WriteLine($"written: {year}, {(int)(DateTime.UtcNow - File.GetLastWriteTimeUtc("a")).TotalSeconds} s ago");
        Console.WriteLine(
            $"refused: {Fails(() => File.Move("a", "copy"))} {Fails(() => Directory.Delete(temporary))} "
            + $"{Fails(() => Directory.Move(temporary, "inner"))} {Fails(() => Directory.SetCurrentDirectory("a"))}");

        Directory.SetCurrentDirectory(folder);
        using (FileStream open = File.OpenWrite(Path.Join(temporary, "open")))
        {
            Directory.Move(temporary, "moved");
            open.Flush(flushToDisk: true);
        }

        Console.WriteLine($"moved: {File.ReadAllText("moved/a")} {Directory.Exists(temporary)}");
        Directory.Delete("moved", recursive: true);
        Console.WriteLine($"left: {Directory.GetFileSystemEntries(".").Length}");
        return 0;
    }

    /// <summary>Counts its starts in a file that it never flushes.</summary>
    public static int CountStarts(string folder)
    {
        using var file = File.OpenHandle(
            Path.Join(folder, "starts"), FileMode.OpenOrCreate, FileAccess.Write, options: FileOptions.WriteThrough);
        long starts = RandomAccess.GetLength(file);
        RandomAccess.Write(file, "x"u8, starts);
        Console.WriteLine($"start {starts}");
        Thread.Sleep(Timeout.Infinite);
        return 0;
    }

    private static bool Fails(Action action)
    {
        try
        {
            action();
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }
}
