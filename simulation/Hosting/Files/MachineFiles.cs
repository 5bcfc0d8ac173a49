// What a hosted program sees: the real file system, which it cannot change, and over it the simulated disk of its machine, where
// everything lies that the machine has written. So a program finds itself and its configuration, and what it writes has the faults and the
// durability of the disk model.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Files;

/// <summary>Names on the simulated disk of a machine.</summary>
internal static class MachineFiles
{
    /// <summary>Where a path of the program lies on the simulated disk.</summary>
    public static string PathOf(string path) => Path.GetFullPath(path).Trim('/');

    public static DiskInode? Find(Machine machine, string path) => path.Length == 0 ? null : machine.Disk.Image.Find(path);

    public static bool IsFolder(Machine machine, string path) => path.Length > 0 && machine.Disk.Image.FindDirectory(path) is not null;

    public static bool Exists(Machine machine, string path) => Find(machine, path) is not null || IsFolder(machine, path);

    /// <summary>The path of an open file, which may have been renamed; null if it was deleted.</summary>
    public static string? CurrentPathOf(Machine machine, HostedFile file) =>
        Find(machine, file.Path) == file.Inode ? file.Path : machine.Disk.Image.Files().Find(other => other.Inode == file.Inode).Path;

    /// <summary>The simulated and the real names in a folder, each once and in order.</summary>
    public static List<string> List(Machine machine, string path, IEnumerable<string> real) =>
        [.. machine.Disk.Image.FindDirectory(path)!.Visible.Select(static entry => entry.Key).Union(real).Order(StringComparer.Ordinal)];
}
