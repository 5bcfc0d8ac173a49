namespace SimGraph.HostedPrograms;

internal static class Files
{
    public static int List(string folder)
    {
        File.WriteAllText(Path.Join(folder, "written"), "text");
        File.WriteAllText(Path.Join(folder, "both", "written"), "text");
        foreach (string path in Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            Console.WriteLine(Path.GetRelativePath(folder, path));
        }

        return 0;
    }

    public static int WriteAndRead(string folder)
    {
        Directory.CreateDirectory(folder);
        string path = Path.Join(folder, "note.txt");
        File.WriteAllText(path + ".new", "kept");
        File.Move(path + ".new", path);
        using (FileStream log = File.Create(Path.Join(folder, "log")))
        {
            log.Write("first "u8);
            log.Flush(flushToDisk: true);
            log.Write("second"u8);
        }

        try
        {
            using FileStream first = File.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
            using FileStream second = File.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
            return 1;
        }
        catch (IOException)
        {
            Console.WriteLine("locked");
        }

        foreach (string file in Directory.GetFiles(folder))
        {
            Console.WriteLine($"{Path.GetFileName(file)}: {File.ReadAllText(file)}");
        }

        return 0;
    }
}
