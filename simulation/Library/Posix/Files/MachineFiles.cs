// A hosted program sees an overlay. The lower layer is the real file system, which is read-only. The upper layer is the machine's simulated
// disk, which holds everything the machine has written. So a program finds its own assemblies and configuration, and its writes have the
// faults and durability of the disk model.

using System.Text;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Files;

/// <summary>Resolves paths on the simulated disk of a machine.</summary>
internal static class MachineFiles
{
    // The limits of Linux.
    private const int NameBytesMax = 255;
    public const int LinksMax = 40;

    // The disk refuses a backslash, which Linux allows in a name. It is stored as a character of the private use area.
    private const char Backslash = '\uF05C';

    /// <summary>Converts a path of the program to a path on the simulated disk, without following links.</summary>
    public static string PathOf(string path) => Encode(Path.GetFullPath(path).Trim('/'));

    /// <summary>Converts a name to the spelling of the simulated disk.</summary>
    public static string Encode(string name) => name.Replace('\\', Backslash);

    /// <summary>Converts a name or path of the simulated disk back to the program's spelling.</summary>
    public static string Decode(string path) => path.Replace(Backslash, '\\');

    /// <summary>Whether a place is a folder's own, or below it.</summary>
    public static bool IsWithin(string place, string folder) => folder.Length == 0
        || (place.StartsWith(folder, StringComparison.Ordinal) && (place.Length == folder.Length || place[folder.Length] == '/'));

    /// <summary>Resolves a full path as Linux does. Returns an errno, or 0 even if the result does not exist.</summary>
    public static int Resolve(Machine machine, LowerFiles lower, string path, bool followsLast, out string place)
    {
        place = string.Empty;
        DiskDirectory? folder = machine.Disk.Image.FindDirectory(place);
        var names = new Stack<string>();
        Push(names, path);
        bool endsWithSlash = path.EndsWith('/');
        for (int links = 0; names.TryPop(out string? name);)
        {
            if (name is "." or "..")
            {
                place = name == "." ? place : lower.Mounts.ParentOf(place);
                folder = machine.Disk.Image.FindDirectory(place);
                continue;
            }

            if (Encoding.UTF8.GetByteCount(name) > NameBytesMax)
            {
                return ErrorNumber.NameTooLong;
            }

            string next = DiskPath.Join(place, name);
            if (lower.Mounts.Redirect(next) is { } mounted)
            {
                (place, folder) = (mounted, machine.Disk.Image.FindDirectory(mounted));
                continue;
            }

            bool needsFolder = names.Count > 0 || endsWithSlash;
            DiskNode? node = folder?.Visible.GetValueOrDefault(name);
            if ((needsFolder || followsLast) && (node is null ? lower.LinkAt(next) : node.LinkTarget) is { } target)
            {
                if (++links > LinksMax)
                {
                    return ErrorNumber.TooManyLinks;
                }

                target = lower.RouteOf(target);
                endsWithSlash |= names.Count == 0 && target.EndsWith('/');
                place = target.StartsWith('/') ? string.Empty : place;
                folder = machine.Disk.Image.FindDirectory(place);
                Push(names, target);
                continue;
            }

            int error = !needsFolder || node is DiskDirectory ? 0 : node is null ? lower.CheckFolder(next) : ErrorNumber.NotDirectory;
            if (error != 0 && (names.Count > 0 || error != ErrorNumber.NoSuchFile))
            {
                return error;
            }

            (place, folder) = (next, node as DiskDirectory);
        }

        return path.Length == 0 ? ErrorNumber.NoSuchFile : 0;
    }

    private static void Push(Stack<string> names, string path)
    {
        foreach (string name in Enumerable.Reverse(Encode(path).Split('/', StringSplitOptions.RemoveEmptyEntries)))
        {
            names.Push(name);
        }
    }

    /// <summary>The file or folder; null for the root, which belongs to the real file system.</summary>
    public static DiskNode? Node(Machine machine, string path) =>
        path.Length == 0 ? null : (DiskNode?)Find(machine, path) ?? machine.Disk.Image.FindDirectory(path);

    public static DiskInode? Find(Machine machine, string path) => path.Length == 0 ? null : machine.Disk.Image.Find(path);

    public static bool IsFolder(Machine machine, string path) => path.Length > 0 && machine.Disk.Image.FindDirectory(path) is not null;

    public static bool Exists(Machine machine, string path) => Find(machine, path) is not null || IsFolder(machine, path);

    /// <summary>The path of an open file, which may have been renamed; null if it was deleted.</summary>
    public static string? CurrentPathOf(Machine machine, HostedFile file) =>
        Find(machine, file.Path) == file.Inode ? file.Path : machine.Disk.Image.Files().Find(other => other.Inode == file.Inode).Path;

    /// <summary>The simulated and real entries of a folder, sorted and without duplicates.</summary>
    public static List<string> List(Machine machine, string path, IEnumerable<string> real) =>
    [
        .. (machine.Disk.Image.FindDirectory(path)?.Visible.Keys ?? []).Select(Decode).Union(real).Order(StringComparer.Ordinal),
    ];
}
