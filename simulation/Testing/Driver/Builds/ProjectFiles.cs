using System.Text;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Testing.Model;

namespace SimGraph.Hosting.Testing.Driver.Builds;

/// <summary>Finds what the repository of a web project says about the schema of its database.</summary>
/// <param name="folder">The folder of the project.</param>
/// <param name="assembly">Its built assembly.</param>
internal sealed class ProjectFiles(string folder, string assembly)
{
    private static readonly string[] MigrationLibraries = ["dbup-core", "FluentMigrator", "Evolve", "grate.core"];

    public string Folder => folder;

    public string Repository => field ??= SourceTree.Of(folder) is { } place ? MachineFiles.Decode($"/{place}") : folder;

    /// <summary>Lists the files in and below a folder, without hidden ones, packages and the output of builds.</summary>
    public static IEnumerable<string> Below(string folder) => Directory.GetFiles(folder, "*", new EnumerationOptions())
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => Below(below.FullName)))
        .Order(StringComparer.Ordinal);

    /// <summary>Updates the suite's schema setup from the current project files.</summary>
    public HttpSuite WithSchema(HttpSuite suite, HostedSystem system)
    {
        // An assembly has the names of the methods that it calls in UTF-8, and its strings in UTF-16, each followed by the byte 0 or 1.
        byte[] extension = Encoding.Unicode.GetBytes(".sql");
        bool runsScripts = CodeMentions([.. extension, 0]) || CodeMentions([.. extension, 1]);
        bool migrates = CodeMentions([.. "\0Migrate\0"u8]) || CodeMentions([.. "\0MigrateAsync\0"u8]);

        // Such code often inserts its initial rows only if it has applied a migration itself.
        bool migratesIfPending = migrates && CodeMentions([.. "GetPendingMigrations"u8]);
        bool createsOwn = migratesIfPending || MigrationLibraries.Select(PathOf).Any(File.Exists) || CodeMentions([.. "EnsureCreated"u8]);
        bool isSetUpByServer = system.Services.SelectMany(static service => service.Volumes).Any(IsInitScript);
        string? otherSetUp = isSetUpByServer ? "the server runs the init scripts of its Compose file"
            : createsOwn || migrates || runsScripts ? "the application has code that sets up its database" : null;
        bool hasModel = File.Exists(PathOf("Microsoft.EntityFrameworkCore"));
        var scripts = new ScriptSelection([.. Below(Repository)], folder, otherSetUp, hasModel);
        return suite with { CreatesOwnSchema = createsOwn, SqlScripts = scripts.Selected, ScriptOmissions = scripts.Omissions };
    }

    private static bool IsInitScript(ServiceVolume volume) =>
        volume.Target.StartsWith("/docker-entrypoint-initdb.d", StringComparison.Ordinal)
        && (Directory.Exists(volume.Source) ? Below(volume.Source) : [$"{volume.Source}"]).Any(ScriptSelection.CreatesTables);

    private bool CodeMentions(byte[] text) =>
        OwnAssemblies.Of(assembly).Any(name => File.ReadAllBytes(PathOf(name)).AsSpan().IndexOf(text) >= 0);

    private string PathOf(string name) => Path.Join(Path.GetDirectoryName(assembly), $"{name}.dll");
}
