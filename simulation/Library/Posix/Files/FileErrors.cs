namespace SimGraph.Posix.Files;

/// <summary>Tells the ordinary errors of a file system from the effects of disk faults.</summary>
internal static class FileErrors
{
    private const int ErrnoMax = 4095;

    /// <summary>Whether the exception reports what a healthy file system answers. A disk fault causes only EIO and ENOSPC.</summary>
    public static bool IsOrdinary(Exception exception) => exception is FileNotFoundException or DirectoryNotFoundException
        or PathTooLongException or IOException { HResult: > 0 and <= ErrnoMax and not (ErrorNumber.InputOutput or ErrorNumber.NoSpace) };
}
