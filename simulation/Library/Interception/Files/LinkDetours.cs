using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;
using static SimGraph.Simulation.Interception.Files.FolderDetours;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Creates and follows the links of a machine's disk.</summary>
internal static class LinkDetours
{
    [Replaces(Names, "CreateSymbolicLink")]
    private static void CreateSymbolic(string path, string target) => Check(PathCalls.MakeSymbolicLink(path, target), path);

    [Replaces(Names, "CreateHardLink")]
    private static void CreateHard(string path, string target) => Check(PathCalls.Link(target, path), path);

    [Replaces(Names, "ResolveLinkTarget")]
    private static FileSystemInfo? Resolve(string path, bool isFinal, bool isFolder)
    {
        if (PathCalls.ReadLink(path, out _) is var error and not 0)
        {
            return error == ErrorNumber.InvalidArgument ? null
                : throw (isFolder ? ExceptionOfFolder(error, path) : ExceptionOf(error, path));
        }

        string reached = PathCalls.FollowLinks(path, isFinal ? MachineFiles.LinksMax : 1);
        return isFinal && PathCalls.ReadLink(reached, out _) == 0 ? throw new IOException($"Too many levels of symbolic links in '{path}'.")
            : isFolder ? new DirectoryInfo(reached) : new FileInfo(reached);
    }
}
