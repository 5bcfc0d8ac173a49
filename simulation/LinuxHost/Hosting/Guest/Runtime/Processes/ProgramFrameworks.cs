using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The framework folders of one program. The first contains the core library, and a later one overrides an earlier one.</summary>
internal sealed class ProgramFrameworks
{
    private static readonly string Core = Path.GetDirectoryName(typeof(object).Assembly.Location)!;

    public ProgramFrameworks(string program)
    {
        string[] earlier = new EarlierFrameworks(Runtime).FoldersOf(program);
        bool hasEarlierWeb = earlier.Length > 1;
        All = hasEarlierWeb ? [Core, .. earlier] : [Core, .. earlier, .. FindWeb()];
        Used = UsesWeb(program) ? All : [Core, .. earlier];
    }

    /// <summary>The folder of the private runtime.</summary>
    public static string Runtime { get; } = Path.GetFullPath(Path.Join(Core, "../../.."));

    /// <summary>The folders from which the program loads assemblies.</summary>
    public string[] Used { get; }

    /// <summary>Also includes ASP.NET Core for other programs, which may have parts of it as packages.</summary>
    public string[] All { get; }

    public static bool Contains(string path) => path.StartsWith(Runtime, StringComparison.Ordinal)
        && path.AsSpan(Runtime.Length) is var rest && (rest.StartsWith("/shared/") || rest.StartsWith("/earlier/"));

    /// <summary>Returns the path of a file name; null if no used framework has it.</summary>
    public string? Find(string file) => Used.Select(folder => Path.Join(folder, file)).LastOrDefault(File.Exists);

    /// <summary>
    /// Returns a folder that stands for <see cref="Runtime"/>. The runtime uses precompiled code only once per file path, so each process
    /// loads the frameworks through its own links. If they cannot be created, this returns the runtime itself.
    /// </summary>
    public string CreateLinks(int number)
    {
        string links = Path.Join(Runtime, "links", $"{number}");
        IEnumerable<string> tops = Used.Select(static folder => Path.GetRelativePath(Runtime, folder).Split('/')[0]);
        return tops.All(top => CacheFiles.EnsureLink(Path.Join(links, top), $"../../{top}")) ? links : Runtime;
    }

    private static bool UsesWeb(string program)
    {
        string configuration = Path.ChangeExtension(program, ".runtimeconfig.json");
        return !File.Exists(configuration)
            || File.ReadAllText(configuration).Contains($"\"{InstalledRuntime.Web}\"", StringComparison.Ordinal);
    }

    private static string[] FindWeb()
    {
        string web = Path.Join(Runtime, "shared", InstalledRuntime.Web);
        return Directory.Exists(web) ? Directory.GetDirectories(web) : [];
    }
}
