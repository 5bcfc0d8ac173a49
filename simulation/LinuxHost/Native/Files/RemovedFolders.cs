using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// A removed folder may still be open, or be a working folder. It then has a place of its own, which stays empty even if another folder
/// takes its name.
/// </summary>
internal static class RemovedFolders
{
    // A noncharacter of Unicode, which is reserved for internal use.
    private const string Name = "\uFDD0";

    public static string PlaceOf(string removed) => DiskPath.Join(DiskPath.DirectoryOf(removed), Name);

    public static bool Contains(string place) => place.EndsWith(Name, StringComparison.Ordinal);

    public static bool IsInside(string place) => place.Contains(Name, StringComparison.Ordinal) && !Contains(place);

    public static LowerNode NodeAt(string place) => new(FileOverlay.StatusOf(node: null, place) with { Links = 0 }, null, null);
}
