using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Files;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Uses the files of a machine as native code does, which takes no <c>flock</c>, and wants an errno.</summary>
internal static class NativeFiles
{
    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Opens a file that is no folder, or throws.</summary>
    /// <param name="path">Its path.</param>
    /// <param name="flags">See <see cref="OpenFlags"/>.</param>
    /// <param name="mode">The permissions of a new file.</param>
    public static SafeFileHandle Open(string path, int flags, int mode)
    {
        const int Umask = 0b000_010_010;
        FileCalls.RequireParent(path);
        string place = Places.Of(path);
        HostedFile file = null!;
        FileCalls.Run(
            FileCalls.Overlay.IsFolder(place) ? FileOperation.Ends(ErrorNumber.IsDirectory)
                : FileCalls.Overlay.Open(place, flags, mode & ~Umask, opened => file = opened),
            path);
        file.LibcFlags = flags;
        var open = new OpenedFile(Run.Process.Program, file, path);
        return Run.AddHandle(open, static number => new SafeFileHandle(number, ownsHandle: false));
    }

    /// <summary>Returns the number that the status of an open file has.</summary>
    public static long NodeOf(SafeFileHandle handle) => FileDetours.Find(handle)!.File.Inode!.Id;

    /// <summary>Returns false if there is no such file.</summary>
    public static bool Delete(string path)
    {
        bool exists = FileCalls.StatusOf(path) is not null;
        File.Delete(path);
        return exists;
    }

    /// <summary>Returns the errno of an exception; null if it is no error of a file.</summary>
    public static int? ErrorOf(Exception failure) => failure switch
    {
        FileNotFoundException or DirectoryNotFoundException => ErrorNumber.NoSuchFile,
        PathTooLongException => ErrorNumber.NameTooLong,
        UnauthorizedAccessException => failure.InnerException?.HResult ?? ErrorNumber.AccessDenied,
        IOException => failure.HResult > 0 ? failure.HResult : ErrorNumber.InputOutput,
        ArgumentException => ErrorNumber.InvalidArgument,
        _ => null,
    };
}
