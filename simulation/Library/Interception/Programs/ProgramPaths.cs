using System.Reflection.PortableExecutable;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Finds the entry assembly of a program by the name of its project, or by a path.</summary>
internal static class ProgramPaths
{
    /// <exception cref="ArgumentException">The name leads to no program.</exception>
    public static string Find(string name)
    {
        // Each line is the name of a project and the path of its assembly.
        string list = Path.Join(PatchedRuntime.OutputFolder, PatchedFiles.Folder, PatchedFiles.Projects);
        (string Project, string Path)[] projects =
        [
            .. from line in File.Exists(list) ? File.ReadLines(list) : []
               let parts = line.Split('|')
               select (parts[0], Path.GetFullPath(parts[1].Replace('\\', '/'), PatchedRuntime.OutputFolder)),
        ];
        string path = Array.Find(projects, one => one.Project == name || Path.GetFileNameWithoutExtension(one.Path) == name).Path
            ?? Path.GetFullPath(name, PatchedRuntime.OutputFolder);
        if (File.Exists(path))
        {
            return HasEntryPoint(path) ? path
                : throw new ArgumentException($"{path} is not the .dll of a .NET program with an entry point", nameof(name));
        }

        string[] programs = [.. projects.Where(static one => File.Exists(one.Path) && HasEntryPoint(one.Path))
            .Select(static one => one.Project).Order(StringComparer.Ordinal)];
        throw new ArgumentException(
            $"{name} is not a program that the test project references ({(programs is [] ? "it has none" : string.Join(", ", programs))}), "
                + $"and the file {path} does not exist",
            nameof(name));
    }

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
