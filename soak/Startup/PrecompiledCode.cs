// The published tool has ReadyToRun copies of some assemblies beside the portable ones (Precompile.targets). The portable assemblies remain
// the default: they run on every platform, and Mono.Cecil can rewrite them. The copies have the same module versions.

using System.Runtime.InteropServices;

namespace SimGraph.Soak.Startup;

/// <summary>The precompiled copies of the assemblies in a program's folder.</summary>
internal static class PrecompiledCode
{
    private const string Folder = "precompiled";

    /// <summary>Returns the dependency file that makes the runtime load the copies, or null if there are none for this platform.</summary>
    public static string? FindDependencyFile(string program)
    {
        string? platform = !OperatingSystem.IsLinux() ? null : RuntimeInformation.ProcessArchitecture switch
        {
            Architecture.X64 => "linux-x64",
            Architecture.Arm64 => "linux-arm64",
            _ => null,
        };
        string file = Path.Join(program, Folder, $"{platform}.deps.json");

        // The runtime reads a list of paths.
        return platform is not null && File.Exists(file) && !file.Contains(Path.PathSeparator, StringComparison.Ordinal) ? file : null;
    }

    /// <summary>Deletes the copies, which would run in place of assemblies that are changed afterwards.</summary>
    public static void RemoveFrom(string program)
    {
        string folder = Path.Join(program, Folder);
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
