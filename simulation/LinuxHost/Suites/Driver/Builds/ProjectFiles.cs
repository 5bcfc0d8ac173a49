using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Finds what the repository of a web project says about the schema of its database.</summary>
/// <param name="folder">The folder of the project.</param>
/// <param name="assembly">Its built assembly.</param>
internal sealed class ProjectFiles(string folder, string assembly)
{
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
        var code = new SchemaCode(assembly, OwnAssemblies.Of(assembly));
        bool createsOwn = code.CreatesOwnSchema;
        bool isSetUpByServer = system.Services.SelectMany(static service => service.Volumes).Any(IsInitScript);
        string? otherSetUp = isSetUpByServer ? "the server runs the init scripts of its Compose file"
            : createsOwn || code.Migrates || code.RunsScripts ? "the application has code that sets up its database" : null;
        var scripts = new ScriptSelection([.. Below(Repository)], folder, otherSetUp, code.HasModel);
        return suite with { CreatesOwnSchema = createsOwn, SqlScripts = scripts.Selected, ScriptOmissions = scripts.Omissions };
    }

    private static bool IsInitScript(ServiceVolume volume) =>
        volume.Target.StartsWith("/docker-entrypoint-initdb.d", StringComparison.Ordinal)
        && (Directory.Exists(volume.Source) ? Below(volume.Source) : [$"{volume.Source}"]).Any(ScriptSelection.CreatesTables);
}
