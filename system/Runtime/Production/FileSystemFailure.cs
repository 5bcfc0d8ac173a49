using SimGraph.Runtime.Disk;

namespace SimGraph.Runtime.Production;

/// <summary>Maps operating system errors to <see cref="DiskError"/>.</summary>
internal static class FileSystemFailure
{
    // On Unix an IOException carries the errno itself, on Windows an HRESULT.
    private const int UnixNoEntry = 2;
    private const int UnixExists = 17;
    private const int UnixNotDirectory = 20;
    private const int UnixTooLarge = 27;
    private const int UnixNoSpace = 28;
    private const int LinuxQuotaExceeded = 122;
    private const int MacQuotaExceeded = 69;
    private const int LinuxWouldBlock = 11;
    private const int MacWouldBlock = 35;
    private const int WindowsFileExists = unchecked((int)0x80070050);
    private const int WindowsAlreadyExists = unchecked((int)0x800700B7);
    private const int WindowsSharingViolation = unchecked((int)0x80070020);
    private const int WindowsDiskFull = unchecked((int)0x80070070);
    private const int WindowsHandleDiskFull = unchecked((int)0x80070027);
    private const int WindowsQuotaExceeded = unchecked((int)0x8007050F);
    private const int WindowsTooLarge = unchecked((int)0x800700DF);

    /// <summary>True for file system failures; false for misuse, cancellation and exceptions that are already translated.</summary>
    internal static bool IsExpected(Exception failure) => failure is IOException and not DiskException or UnauthorizedAccessException;

    /// <summary>
    /// Whether a call with valid arguments has failed because its file may not grow. .NET reports EFBIG as an argument out of range.
    /// </summary>
    internal static bool IsSizeLimit(Exception failure) => failure is ArgumentOutOfRangeException
        || (failure is IOException && failure.HResult == (OperatingSystem.IsWindows() ? WindowsTooLarge : UnixTooLarge));

    internal static DiskException Translate(Exception failure, string path, string what)
    {
        DiskError error = failure switch
        {
            FileNotFoundException or DirectoryNotFoundException => DiskError.NotFound,
            IOException => OperatingSystem.IsWindows() ? OfWindows(failure.HResult) : OfUnix(failure.HResult),
            _ => DiskError.InputOutput,
        };
        return new DiskException(error, path, $"{what}: {failure.Message}", failure);
    }

    private static DiskError OfWindows(int result) => result switch
    {
        WindowsFileExists or WindowsAlreadyExists => DiskError.AlreadyExists,
        WindowsDiskFull or WindowsHandleDiskFull or WindowsQuotaExceeded => DiskError.Full,
        WindowsSharingViolation => DiskError.InUse,
        _ => DiskError.InputOutput,
    };

    private static DiskError OfUnix(int errno) => errno switch
    {
        UnixNoEntry or UnixNotDirectory => DiskError.NotFound,
        UnixExists => DiskError.AlreadyExists,
        UnixNoSpace => DiskError.Full,
        _ when errno == (OperatingSystem.IsLinux() ? LinuxQuotaExceeded : MacQuotaExceeded) => DiskError.Full,
        _ when errno == (OperatingSystem.IsLinux() ? LinuxWouldBlock : MacWouldBlock) => DiskError.InUse,
        _ => DiskError.InputOutput,
    };
}
