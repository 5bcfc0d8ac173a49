using System.Reflection.PortableExecutable;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Finds the entry assembly of a program by the name of its project, or by a path.</summary>
internal static class ProgramPaths
{
    /// <exception cref="ArgumentException">The name leads to no program.</exception>
    public static string Find(string name)
    {
        string path = FindProject(name) ?? Path.GetFullPath(name, PatchedRuntime.OutputFolder);
        if (File.Exists(path))
        {
            return FindProblem(path) is { } problem ? throw new ArgumentException($"{path} {problem}", nameof(name)) : path;
        }

        string[] programs = [.. Projects().Where(static one => File.Exists(one.Assembly) && HasEntryPoint(one.Assembly))
            .Select(static one => Path.GetFileNameWithoutExtension(one.File)).Order(StringComparer.Ordinal)];
        throw new ArgumentException(
            $"{name} is not a program that the test project references ({(programs is [] ? "it has none" : string.Join(", ", programs))}), "
                + $"and {path} {(Directory.Exists(path) ? "is a folder, not the .dll of a program" : "does not exist")}",
            nameof(name));
    }

    /// <summary>Returns the assembly of a referenced project, by its name, that of its assembly, or the full path of its file.</summary>
    public static string? FindProject(string name) => Projects().FirstOrDefault(one =>
        one.File == name || Path.GetFileNameWithoutExtension(one.File) == name || Path.GetFileNameWithoutExtension(one.Assembly) == name)
        .Assembly;

    private static IEnumerable<(string File, string Assembly)> Projects() => ReferencedProjects.In(PatchedRuntime.OutputFolder);

    // The host of .NET would refuse these programs too. Here they would fail in the middle of a run, as if they had a defect.
    private static string? FindProblem(string path)
    {
        string settings = Path.ChangeExtension(path, "runtimeconfig.json");
        if (!HasEntryPoint(path) || !File.Exists(settings))
        {
            return HasEntryPoint(path) ? $"is not the output of a build for .NET: it has no {Path.GetFileName(settings)}"
                : "is not the .dll of a .NET program with an entry point";
        }

        JsonNode? options = ProgramBuild.ReadJson(settings)?["runtimeOptions"];
        JsonNode?[] frameworks = [options?["framework"], .. (options?["frameworks"] ?? options?["includedFrameworks"])?.AsArray() ?? []];
        return frameworks.OfType<JsonNode>().FirstOrDefault(static one => !IsAvailable($"{one["name"]}", $"{one["version"]}")) is { } needed
            ? $"needs {needed["name"]} {needed["version"]}, but it would run on the .NET and ASP.NET Core {Environment.Version.Major} "
                + "of the tests"
            : null;
    }

    private static bool IsAvailable(string framework, string version) => framework is "Microsoft.NETCore.App" or "Microsoft.AspNetCore.App"
        && int.TryParse(version.Split('.')[0], out int major) && major <= Environment.Version.Major;

    private static bool HasEntryPoint(string path)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.PEHeaders.CorHeader is { EntryPointTokenOrRelativeVirtualAddress: not 0 };
        }
        catch (BadImageFormatException)
        {
            return false;
        }
    }
}
