using System.Text;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Driver.Tests.Applications;

/// <summary>Finds what the repository of a web project says about its servers and its schema.</summary>
/// <param name="built">The project.</param>
internal sealed class ProjectFiles(BuiltTests built)
{
    private const int ScriptBytesMax = 4 << 20;

    private static readonly string[] MigrationLibraries = ["dbup-core", "FluentMigrator", "Evolve", "grate.core"];

    public string Folder { get; } = Path.GetDirectoryName(built.Source)!;

    private string Repository => field ??= SourceTree.Of(Folder) is { } place ? MachineFiles.Decode($"/{place}") : Folder;

    /// <summary>Lists the files in and below a folder, without hidden ones, packages and the output of builds.</summary>
    public static IEnumerable<string> Below(string folder) => Directory.GetFiles(folder, "*", new EnumerationOptions())
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => Below(below.FullName)))
        .Order(StringComparer.Ordinal);

    /// <summary>Returns the nearest folder with a Compose file, and then an AppHost that references the project, if they exist.</summary>
    public IEnumerable<string> Systems()
    {
        for (string? above = Folder; above?.Length >= Repository.Length; above = Path.GetDirectoryName(above))
        {
            if (ComposeFiles.ExistIn(above))
            {
                yield return above;
                break;
            }
        }

        foreach (string project in Below(Repository).Where(ProjectBuild.IsProject).Where(AppHost.IsAppHost).Where(References).Take(1))
        {
            yield return project;
        }
    }

    /// <summary>See <see cref="Model.Suites.HttpSuite.CreatesOwnSchema"/>.</summary>
    public bool CreatesOwnSchema() => MigrationLibraries.Select(PathOf).Any(File.Exists) || CodeMentions([.. "EnsureCreated"u8]);

    /// <summary>
    /// Returns the SQL files of the first folder that creates tables, unless the application or a server takes care of that.
    /// </summary>
    public string[] SqlScripts(HostedSystem system)
    {
        bool isInitialized = system.Services.SelectMany(static service => service.Volumes)
            .Any(static volume => volume.Target.StartsWith("/docker-entrypoint-initdb.d", StringComparison.Ordinal));
        byte[][] signs = [[.. "\0Migrate\0"u8], [.. "\0MigrateAsync\0"u8], Encoding.Unicode.GetBytes(".sql")];
        if (isInitialized || CreatesOwnSchema() || signs.Any(CodeMentions))
        {
            return [];
        }

        IEnumerable<IGrouping<string?, (string File, bool CreatesTables)>> folders =
            from file in Below(Repository)
            where Path.GetExtension(file) == ".sql" && new FileInfo(file).Length is > 0 and < ScriptBytesMax
            let sql = File.ReadAllText(file).ToUpperInvariant()
            where ((string[])["CREATE ", "ALTER ", "INSERT "]).Any(sql.Contains)
            let createsTables = sql.Contains("CREATE TABLE", StringComparison.Ordinal)
            orderby !createsTables && !Path.GetFileName(file).Any(char.IsDigit)
            group (Path.GetRelativePath(Folder, file), createsTables) by Path.GetDirectoryName(file);
        return [.. folders.FirstOrDefault(static scripts => scripts.Any(static one => one.CreatesTables))?.Select(static one =>
            one.File) ?? []];
    }

    // An assembly has the names of the methods that it calls in UTF-8, and its strings in UTF-16.
    private bool CodeMentions(byte[] text) =>
        OwnAssemblies.Of(built.Assembly).Any(name => File.ReadAllBytes(PathOf(name)).AsSpan().IndexOf(text) >= 0);

    private string PathOf(string assembly) => Path.Join(Path.GetDirectoryName(built.Assembly), $"{assembly}.dll");

    private bool References(string project) => File.ReadAllText(project).Contains(Path.GetFileName(built.Source), StringComparison.Ordinal);
}
