// Without a writable home folder, the cache is in simgraph-home-* in the temporary folder.

using System.Runtime.InteropServices;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>A container often runs as a user whose home folder is missing or read-only. A temporary folder then takes its place.</summary>
internal static partial class UserFolders
{
    /// <summary>Empty if the folder does not exist.</summary>
    public static string Home => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    /// <summary>The default folder of NuGet. An image may provide its packages in a read-only one.</summary>
    public static string Packages
    {
        get
        {
            string relative = Path.Join(".nuget", "packages");
            return Home is not [] && Directory.Exists(Path.Join(Home, relative)) ? Path.Join(Home, relative) : Writable(relative);
        }
    }

    /// <summary>Returns a path in the home folder if it can be written, and otherwise in the temporary one.</summary>
    public static string Writable(string relative)
    {
        string path = Path.Join(Home, relative);
        return !OperatingSystem.IsLinux() || (Home is not [] && CanCreate(path)) ? path : Path.Join(TemporaryHome(), relative);
    }

    private static bool CanCreate(string path)
    {
        const int MayWrite = 2;
        return Path.Exists(path) ? Access(path, MayWrite) == 0 : Path.GetDirectoryName(path) is { } parent && CanCreate(parent);
    }

    // Programs are executed from this folder, so it must not be one that another user has prepared.
    private static string TemporaryHome()
    {
        const int OnlyOwner = 0b111_000_000;
        for (int number = 1; ; number++)
        {
            string folder = Path.Join(Path.GetTempPath(), FormattableString.Invariant($"simgraph-home-{UserId()}-{number}"));
            _ = CreateFolder(folder, OnlyOwner);

            // If it cannot be created, its first use reports that.
            if (RealFiles.StatusOf(folder, followsLink: false) is not { } status || status.User == UserId())
            {
                return folder;
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);

    [LibraryImport("libc", EntryPoint = "mkdir", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int CreateFolder(string path, int mode);

    [LibraryImport("libc", EntryPoint = "geteuid")]
    private static partial uint UserId();
}
