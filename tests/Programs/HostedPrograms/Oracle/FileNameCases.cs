using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Names of files, folders and links.</summary>
internal static class FileNameCases
{
    public static void MovesOfFiles(string folder)
    {
        Create(folder, "a", "b", "c", "inner/");
        Print("onto a file", () => File.Move($"{folder}/a", $"{folder}/b"));
        Print("onto a folder", () => File.Move($"{folder}/a", $"{folder}/inner", overwrite: true));
        Print("into a missing folder", () => File.Move($"{folder}/a", $"{folder}/no/a"));
        Print("below a file", () => File.Move($"{folder}/a", $"{folder}/b/a", overwrite: true));
        Print("missing", () => File.Move($"{folder}/no", $"{folder}/d"));
        Print("onto itself", () => File.Move($"{folder}/a", $"{folder}/a"));
        Print("replace", () => File.Replace($"{folder}/a", $"{folder}/b", $"{folder}/inner/backup"));
        Print("replace a missing file", () => File.Replace($"{folder}/c", $"{folder}/no", $"{folder}/backup"));
        Print("content", () => (File.ReadAllText($"{folder}/b"), File.ReadAllText($"{folder}/inner/backup")));
        PrintTree(folder);
    }

    public static void MovesOfFolders(string folder)
    {
        Create(folder, "a/", "a/file", "empty/", "file");
        Print("onto a folder", () => Directory.Move($"{folder}/a", $"{folder}/empty"));
        Print("onto a file", () => Directory.Move($"{folder}/a", $"{folder}/file"));
        Print("into itself", () => Directory.Move($"{folder}/a", $"{folder}/a/b"));
        Print("into a missing folder", () => Directory.Move($"{folder}/a", $"{folder}/no/b"));
        Print("missing", () => Directory.Move($"{folder}/no", $"{folder}/b"));
        using FileStream open = File.OpenWrite($"{folder}/a/file");
        Directory.Move($"{folder}/a", $"{folder}/empty/b");
        Print("flush after the move", () => open.Flush(flushToDisk: true));
        PrintTree(folder);
    }

    public static void CreatingAndDeleting(string folder)
    {
        Create(folder, "a/b/c/", "a/b/file", "file");
        Print("folder over a file", () => Directory.CreateDirectory($"{folder}/file").Name);
        Print("folder below a file", () => Directory.CreateDirectory($"{folder}/file/a").Name);
        Print("existing folder", () => Directory.CreateDirectory($"{folder}/a/").Name);
        Print("full folder", () => Directory.Delete($"{folder}/a"));
        Print("missing folder", () => Directory.Delete($"{folder}/no"));
        Print("file as a folder", () => Directory.Delete($"{folder}/file"));
        Print("folder as a file", () => File.Delete($"{folder}/a"));
        Print("missing file", () => File.Delete($"{folder}/no"));
        Print("file in a missing folder", () => File.Delete($"{folder}/no/file"));
        Print("file below a file", () => File.Delete($"{folder}/file/a"));
        Print("exists", () => (File.Exists($"{folder}/a"), Directory.Exists($"{folder}/file"), Path.Exists($"{folder}/file/")));
        Directory.Delete($"{folder}/a", recursive: true);
        PrintTree(folder);
    }

    public static void UnusualNames(string folder)
    {
        Create(folder, "a", "A", "with space", "ü😀", @"back\slash", "dot.", new string('x', 255));
        Print("too long", () => File.WriteAllText($"{folder}/{new string('x', 256)}", "a"));
        Print("redundant parts", () => File.ReadAllText($"{folder}//./no/../A"));
        Print("file with a slash", () => File.ReadAllText($"{folder}/a/"));
        Print("backslash", () => File.ReadAllText($@"{folder}/back\slash"));
        PrintTree(folder);
    }

    public static void Enumeration(string folder)
    {
        Create(folder, "a.log", "b.txt", ".hidden", "inner/", "inner/c.log");
        Print("pattern", () => Names(Directory.GetFiles(folder, "*.log", SearchOption.AllDirectories)));
        Print("folders", () => Names(Directory.GetDirectories(folder)));
        Print("not hidden", () => Names(Directory.GetFiles(folder, "*", new EnumerationOptions())));
        Print("sizes", () => new DirectoryInfo(folder).GetFiles().Sum(static file => file.Length));
        Print("missing", () => Directory.GetFiles($"{folder}/no"));
        Print("file", () => Directory.GetFiles($"{folder}/a.log"));

        static string Names(string[] paths) => string.Join(' ', paths.Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    public static void RelativePaths(string folder)
    {
        string before = Environment.CurrentDirectory;
        Create(folder, "inner/", "file");
        Environment.CurrentDirectory = $"{folder}/inner";
        File.WriteAllText("a", "a");
        Print("parent", () => (File.ReadAllText("../file"), Path.GetFileName(Environment.CurrentDirectory)));
        Print("into a file", () => Directory.SetCurrentDirectory("a"));
        Print("into a missing folder", () => Directory.SetCurrentDirectory("no"));
        Environment.CurrentDirectory = before;
        PrintTree(folder);
    }

    public static void SymbolicLinks(string folder)
    {
        Create(folder, "v1/", "v1/file");
        Directory.CreateSymbolicLink($"{folder}/current", "v1");
        File.CreateSymbolicLink($"{folder}/v1/link", "../current/file");
        File.AppendAllText($"{folder}/current/link", "!");
        Print("content", () => File.ReadAllText($"{folder}/v1/file"));
        Print("targets", () => (new FileInfo($"{folder}/v1/link").LinkTarget, new FileInfo($"{folder}/v1/file").LinkTarget));
        Print("final target", () => File.ResolveLinkTarget($"{folder}/v1/link", returnFinalTarget: true)!.Name);
        Print("attributes", () => (File.GetAttributes($"{folder}/current"), File.GetAttributes($"{folder}/v1/link")));
        Print("listing", () => Directory.GetFiles($"{folder}/current").Length);
        Print("existing name", () => File.CreateSymbolicLink($"{folder}/current", "v2"));
        File.Move($"{folder}/v1/link", $"{folder}/v1/moved");
        Directory.Delete($"{folder}/current");
        Print("dangling", () => File.ReadAllText($"{folder}/v1/moved"));
        PrintTree(folder);
    }

    public static void UnusualLinks(string folder)
    {
        File.CreateSymbolicLink($"{folder}/loop", "loop");
        Print("loop", () => File.ReadAllText($"{folder}/loop"));
        File.CreateSymbolicLink($"{folder}/early", $"{folder}/late");
        Print("create new through a link", () => File.Open($"{folder}/early", FileMode.CreateNew).Dispose());
        File.WriteAllText($"{folder}/early", "abc");
        Print("created through a link", () => File.ReadAllText($"{folder}/late"));

        string installed = typeof(Uri).Assembly.Location, linked = $"{folder}/runtime/{Path.GetFileName(installed)}";
        Directory.CreateSymbolicLink($"{folder}/runtime", Path.GetDirectoryName(installed)!);
        Print("installed file", () => File.ReadAllBytes(linked).Length == new FileInfo(linked).Length);
        Print("installed folder", () => Directory.GetFiles($"{folder}/runtime", Path.GetFileName(installed)).Length);
        Print("missing installed file", () => File.ReadAllText($"{folder}/runtime/no"));
        Directory.Delete($"{folder}/runtime");
    }

    /// <summary>A name that ends with a slash is a folder. Each file contains its name.</summary>
    private static void Create(string folder, params string[] names)
    {
        foreach (string name in names)
        {
            if (name.EndsWith('/'))
            {
                Directory.CreateDirectory($"{folder}/{name}");
            }
            else
            {
                File.WriteAllText($"{folder}/{name}", name);
            }
        }
    }

    private static void PrintTree(string folder) => Console.WriteLine(string.Join(
        ", ",
        Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories)
            .Select(path => Uri.EscapeDataString(Path.GetRelativePath(folder, path))).Order(StringComparer.Ordinal)));
}
