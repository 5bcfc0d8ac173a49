// A hosted program sees an overlay. The lower layer is the real file system, which is read-only. The upper layer is the machine's simulated
// disk, which holds everything the machine has written. So a program finds its own assemblies and configuration, and its writes have the
// faults and durability of the disk model.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Files;

/// <summary>Resolves paths on the simulated disk of a machine.</summary>
internal static class MachineFiles
{
    /// <summary>Converts a path of the program to a path on the simulated disk.</summary>
    public static string PathOf(string path) => Path.GetFullPath(path).Trim('/');

    public static DiskInode? Find(Machine machine, string path) => path.Length == 0 ? null : machine.Disk.Image.Find(path);

    public static bool IsFolder(Machine machine, string path) => path.Length > 0 && machine.Disk.Image.FindDirectory(path) is not null;

    public static bool Exists(Machine machine, string path) => Find(machine, path) is not null || IsFolder(machine, path);

    /// <summary>The path of an open file, which may have been renamed; null if it was deleted.</summary>
    public static string? CurrentPathOf(Machine machine, HostedFile file) =>
        Find(machine, file.Path) == file.Inode ? file.Path : machine.Disk.Image.Files().Find(other => other.Inode == file.Inode).Path;

    /// <summary>The simulated and real entries of a folder, sorted and without duplicates.</summary>
    public static List<string> List(Machine machine, string path, IEnumerable<string> real) =>
        [.. machine.Disk.Image.FindDirectory(path)!.Visible.Select(static entry => entry.Key).Union(real).Order(StringComparer.Ordinal)];
}
