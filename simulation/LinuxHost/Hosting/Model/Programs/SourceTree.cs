using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Finds the real folder that belongs to a program.</summary>
internal static class SourceTree
{
    /// <summary>The place of the repository around a folder, or else of the outermost project, solution or current folder.</summary>
    public static string? Of(string folder)
    {
        List<string> around = [];
        for (string above = Path.TrimEndingDirectorySeparator(folder); !IsShared(above); above = Path.GetDirectoryName(above)!)
        {
            around.Add(above);
        }

        string? root = around.Find(static one => Path.Exists(Path.Join(one, ".git")))
            ?? around.FindLast(one => one == around[0] || one == Environment.CurrentDirectory || RealFiles.Names(one).Exists(IsBuildFile));
        return root is null ? null : MachineFiles.PathOf(root);
    }

    public static bool IsInstalled(string folder) =>
        folder.Split('/') is [_, "bin" or "sbin" or "lib" or "etc", ..] or [_, "usr"] or [_, "usr", not "src", ..];

    // These folders have the files of many programs.
    public static bool IsShared(string folder) => folder is "/" or "/home" or "/tmp" or "/var" or "/var/tmp" || IsInstalled(folder)
        || folder.Split('/') is [_, "dev" or "proc" or "sys"] or [_, "dev", "shm"] or [_, "home", _] or [_, "root"];

    private static bool IsBuildFile(string name) => name is "global.json" or "Directory.Build.props"
        || Path.GetExtension(name) is ".sln" or ".slnx" or ".csproj" or ".fsproj" or ".vbproj";
}
