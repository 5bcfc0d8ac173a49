using System.Reflection;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyModel;
using SimGraph.Hosting.Suites.Driver.Builds;

namespace SimGraph.Regression.Files;

/// <summary>A web project, as a test that references it finds it from its output folder.</summary>
internal sealed class ReferencedProject
{
    public ReferencedProject(string name)
    {
        string output = AppContext.BaseDirectory, manifest = Path.Join(output, "MvcTestingAppManifest.json");
        if (!File.Exists(Path.Join(output, "Microsoft.AspNetCore.Mvc.Testing.dll")))
        {
            throw new InconclusiveException("The test project must reference the package Microsoft.AspNetCore.Mvc.Testing.");
        }

        Assembly = File.Exists(Path.Join(output, $"{name}.dll")) && Assembly.Load(name) is { EntryPoint: not null } program
            ? program
            : throw new InconclusiveException($"There is no application {name}.dll in {output}. Reference its web project.");

        // The build writes the manifest. On a machine without the sources, the output folder has copies of the settings.
        string? listed = File.Exists(manifest) ? (string?)JsonNode.Parse(File.ReadAllText(manifest))?[Assembly.FullName!] : null;
        Folder = Directory.Exists(listed) ? Path.GetFullPath(listed) : output;
    }

    public Assembly Assembly { get; }

    public string Folder { get; }

    public bool CreatesOwnSchema => new SchemaCode(Assembly.Location, OwnAssemblies.Append(Assembly.GetName().Name!)).CreatesOwnSchema;

    private IEnumerable<string> OwnAssemblies =>
        from library in DependencyContext.Load(Assembly)?.RuntimeLibraries ?? []
        where library.Type == "project"
        select library.Name;

    /// <summary>Returns the full path of a file that a test names.</summary>
    public string Find(string path) =>
        FoldersFrom(AppContext.BaseDirectory).Prepend(Folder).Select(folder => Path.GetFullPath(path, folder)).FirstOrDefault(File.Exists)
        ?? throw new InconclusiveException($"There is no file {path} in {Folder}, in {AppContext.BaseDirectory} or above that.");

    private static IEnumerable<string> FoldersFrom(string? folder) =>
        folder is null ? [] : FoldersFrom(Path.GetDirectoryName(folder)).Prepend(folder);
}
