using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Executes the file operations of the simulated Linux kernel for the running process, with the exceptions of .NET.</summary>
internal static class FileCalls
{
    /// <summary>The modes that .NET asks for, before the umask.</summary>
    public const int Permissions = 0b110_110_110, FolderPermissions = NodeStatus.AllPermissions;

    public const int Umask = 0b000_010_010;

    /// <summary>What most calls wait for.</summary>
    public const string Disk = "the disk";

    public static FileOverlay Overlay => InterceptedRun.Current.Part<Watchers>().Observe(InterceptedRun.Current.Process.Program);

    public static int Masked(int mode) => mode & ~Umask;

    /// <summary>Describes the file or folder to which a path leads, whether it is simulated or real; null if there is none.</summary>
    public static NodeStatus? StatusOf(string path) => PathCalls.Stat(path, followsLast: true, out NodeStatus status) == 0 ? status : null;

    /// <summary>Blocks until an operation has ended, and returns its result.</summary>
    public static long Run(FileOperation operation, string path) =>
        Wait(operation) is var result && result < 0 ? throw ExceptionOf((int)-result, path) : result;

    /// <summary>Blocks until an operation has ended, and returns its result or a negated errno.</summary>
    public static long Wait(FileOperation operation, string subject = Disk) =>
        operation.Work is null ? operation.Result : InterceptedRun.Current.Waits.Await(subject, StartAsync(operation));

    /// <summary>
    /// Starts an operation, whose result is a negated errno if it fails. Like work of the pool, it belongs to the process.
    /// </summary>
    public static ValueTask<long> StartAsync(FileOperation operation)
    {
        SimulatedTask task = InterceptedRun.Current.EnsureTask();
        task.MayBeOutlived = true;
        using SimulatedTask.Interruption inContext = task.Enter();
        return Overlay.RunAsync(operation);
    }

    /// <summary>Throws unless the errno is 0.</summary>
    public static void Check(int errno, string path)
    {
        if (errno != 0)
        {
            throw ExceptionOf(errno, path);
        }
    }

    public static bool IsFolder(string? path) => path is [_, ..] && StatusOf(path) is { Type: NodeStatus.Folder };

    public static bool HasParent(string path) => IsFolder(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(path)));

    public static DirectoryNotFoundException NoFolder(string path) => new($"Could not find a part of the path '{path}'.");

    public static FileNotFoundException NoFile(string path) => new($"Could not find file '{path}'.", path);

    /// <summary>The exception of a call that expects a folder.</summary>
    public static Exception ExceptionOfFolder(int errno, string path) =>
        errno == ErrorNumber.NoSuchFile ? NoFolder(path) : ExceptionOf(errno, path);

    public static Exception ExceptionOf(int errno, string path) => errno switch
    {
        ErrorNumber.NoSuchFile when HasParent(path) => NoFile(path),
        ErrorNumber.NoSuchFile or ErrorNumber.NotDirectory => NoFolder(path),
        ErrorNumber.BadDescriptor or ErrorNumber.NotPermitted or ErrorNumber.AccessDenied =>
            new UnauthorizedAccessException($"Access to the path '{path}' is denied.", new IOException(TextOf(errno), errno)),
        ErrorNumber.NameTooLong =>
            new PathTooLongException($"The path '{path}' is too long, or a component of the specified path is too long."),
        ErrorNumber.TryAgain =>
            new IOException($"The process cannot access the file '{path}' because it is being used by another process.", errno),
        ErrorNumber.FileExists => new IOException($"The file '{path}' already exists.", errno),
        _ => new IOException($"{TextOf(errno)} : '{path}'", errno),
    };

    // The real texts depend on the system and its language.
    private static string TextOf(int errno) => errno switch
    {
        ErrorNumber.NotPermitted => "Operation not permitted",
        ErrorNumber.NoSuchAddress => "No such device or address",
        ErrorNumber.BadDescriptor => "Bad file descriptor",
        ErrorNumber.AccessDenied => "Permission denied",
        ErrorNumber.CrossDevice => "Invalid cross-device link",
        ErrorNumber.IsDirectory => "Is a directory",
        ErrorNumber.InvalidArgument => "Invalid argument",
        ErrorNumber.NoSpace => "No space left on device",
        ErrorNumber.ReadOnlyFileSystem => "Read-only file system",
        ErrorNumber.BrokenPipe => "Broken pipe",
        ErrorNumber.DirectoryNotEmpty => "Directory not empty",
        ErrorNumber.TooManyLinks => "Too many levels of symbolic links",
        _ => "Input/output error",
    };
}
