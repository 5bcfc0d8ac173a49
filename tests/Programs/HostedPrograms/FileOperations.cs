namespace SimGraph.HostedPrograms;

internal static class FileOperations
{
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
}
