using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Files;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Uses the files of a machine as native code does, which takes no <c>flock</c>, and wants an errno.</summary>
internal static class NativeFiles
{
    /// <summary>Opens a file, or throws.</summary>
    /// <param name="path">Its path.</param>
    /// <param name="flags">See <see cref="OpenFlags"/>.</param>
    /// <param name="mode">The permissions of a new file.</param>
    public static SafeFileHandle Open(string path, int flags, int mode)
    {
        OpenedFile open = OpeningDetours.OpenUnlocked(path, flags, mode);
        open.File.LibcFlags = flags;
        return FileDetours.HandleOf(open);
    }

    /// <summary>Returns the number that the status of an open file has.</summary>
    public static long NodeOf(SafeFileHandle handle) => FileDetours.Find(handle)!.Status?.Number ?? 0;

    /// <summary>Returns false if there is no such file.</summary>
    public static bool Delete(string path)
    {
        int error = PathCalls.Unlink(path);
        FileCalls.Check(error == ErrorNumber.NoSuchFile ? 0 : error, path);
        return error == 0;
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
