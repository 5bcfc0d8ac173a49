using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Finds what the repository of a web project says about the schema of its database.</summary>
/// <param name="folder">The folder of the project.</param>
/// <param name="assembly">Its built assembly.</param>
internal sealed partial class ProjectFiles(string folder, string assembly)
{
    private const int ScriptBytesMax = 4 << 20;

    private static readonly string[] MigrationLibraries = ["dbup-core", "FluentMigrator", "Evolve", "grate.core"];

    public string Folder => folder;

    public string Repository => field ??= SourceTree.Of(folder) is { } place ? MachineFiles.Decode($"/{place}") : folder;

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number { get; }

    // Flyway begins such a name with U.
    [GeneratedRegex(@"^U\d|(^|[._-])(down|undo|rollback)[._-]", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Undoes { get; }

    /// <summary>Lists the files in and below a folder, without hidden ones, packages and the output of builds.</summary>
    public static IEnumerable<string> Below(string folder) => Directory.GetFiles(folder, "*", new EnumerationOptions())
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => Below(below.FullName)))
        .Order(StringComparer.Ordinal);

    /// <summary>Updates the suite's schema setup from the current project files.</summary>
    public HttpSuite WithSchema(HttpSuite suite, HostedSystem system)
    {
        // An assembly has the names of the methods that it calls in UTF-8, and its strings in UTF-16.
        bool createsOwn = MigrationLibraries.Select(PathOf).Any(File.Exists) || CodeMentions([.. "EnsureCreated"u8]);
        byte[][] signsOfSetUp = [[.. "\0Migrate\0"u8], [.. "\0MigrateAsync\0"u8], Encoding.Unicode.GetBytes(".sql")];
        bool isSetUpByServer = system.Services.SelectMany(static service => service.Volumes).Any(IsInitScript);
        bool needsScripts = !createsOwn && !isSetUpByServer && !signsOfSetUp.Any(CodeMentions);
        return suite with { CreatesOwnSchema = createsOwn, SqlScripts = needsScripts ? SqlScripts() : [] };
    }

    private static bool Has(string script, params string[] statements) =>
        Path.GetExtension(script) == ".sql" && new FileInfo(script) is { Exists: true, Length: > 0 and < ScriptBytesMax }
        && statements.Any(File.ReadAllText(script).ToUpperInvariant().Contains);

    private static bool CreatesTables(string script) => Has(script, "CREATE TABLE");

    private static bool IsInitScript(ServiceVolume volume) =>
        volume.Target.StartsWith("/docker-entrypoint-initdb.d", StringComparison.Ordinal)
        && (Directory.Exists(volume.Source) ? Below(volume.Source) : [$"{volume.Source}"]).Any(CreatesTables);

    // Numbered files run in their order, V2 before V10. Of the others, those with tables come first.
    private string[] SqlScripts()
    {
        string? first = Path.GetDirectoryName(Below(Repository).FirstOrDefault(CreatesTables));
        IEnumerable<string> scripts = (first is null ? [] : Directory.GetFiles(first))
            .Where(static file => Has(file, "CREATE ", "ALTER ", "INSERT ") && !Undoes.IsMatch(Path.GetFileName(file)))
            .OrderByDescending(static file => Number.IsMatch(Path.GetFileName(file)) || CreatesTables(file))
            .ThenBy(static file => Number.Replace(file, static number => number.Value.PadLeft(20, '0')), StringComparer.Ordinal);
        return [.. scripts.Select(file => Path.GetRelativePath(folder, file))];
    }

    private bool CodeMentions(byte[] text) =>
        OwnAssemblies.Of(assembly).Any(name => File.ReadAllBytes(PathOf(name)).AsSpan().IndexOf(text) >= 0);

    private string PathOf(string name) => Path.Join(Path.GetDirectoryName(assembly), $"{name}.dll");
}
