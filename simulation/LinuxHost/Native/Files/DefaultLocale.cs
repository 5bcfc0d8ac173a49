using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// Images, their scripts and database dumps name the locale en_US.utf8, which many machines lack. There, it is a link to C.UTF-8. The C
/// library prefers an installed locale, also one in its archive, and a mount of a compiled one replaces the link.
/// </summary>
internal static class DefaultLocale
{
    public const string Folder = "usr/lib/locale", Name = "en_US.utf8", Place = $"{Folder}/{Name}";

    // Below the numbers of the real files.
    private const long Number = (1L << 40) - 1;

    public static LowerNode Link()
    {
        string target = RealFiles.IsReadable($"/{Folder}/C.utf8") ? "C.utf8" : "C.UTF-8";
        return new LowerNode(new NodeStatus(NodeStatus.Link | NodeStatus.AllPermissions, Number, target.Length), target, null);
    }
}
