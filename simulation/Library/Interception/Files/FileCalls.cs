using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Executes the file operations of the simulated Linux kernel for the running process, with the exceptions of .NET.</summary>
internal static class FileCalls
{
    public const int Permissions = 0b110_100_100, FolderPermissions = 0b111_101_101;

    public static FileOverlay Overlay => InterceptedRun.Current.Process.Program.Files;

    /// <summary>Describes the file or folder of a path, whether it is simulated or real; null if there is none.</summary>
    public static NodeStatus? StatusOf(string path)
    {
        string place = Places.Of(path);
        return MachineFiles.Node(InterceptedRun.Current.Process.Machine, place) is { } node ? FileOverlay.StatusOf(node, place)
            : Overlay.Lower.Describe(place)?.Status;
    }

    /// <summary>Blocks until an operation has ended, and returns its result.</summary>
    public static long Run(FileOperation operation, string path, int ignored = 0)
    {
        long result = operation.Work is null ? operation.Result : InterceptedRun.Current.Waits.Await("the disk", StartAsync(operation));
        return result < 0 && result != -ignored ? throw ExceptionOf((int)-result, path) : result;
    }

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

    public static void RequireParent(string path)
    {
        string place = Places.Of(path);
        if (place.Length > 0 && !Overlay.IsFolder(DiskPath.DirectoryOf(place)))
        {
            throw NoFolder(path);
        }
    }

    public static DirectoryNotFoundException NoFolder(string path) => new($"Could not find a part of the path '{path}'.");

    public static Exception ExceptionOf(int errno, string path) => errno switch
    {
        ErrorNumber.NoSuchFile => new FileNotFoundException($"Could not find file '{path}'.", path),
        ErrorNumber.NotDirectory => NoFolder(path),
        ErrorNumber.BadDescriptor or ErrorNumber.IsDirectory or ErrorNumber.AccessDenied =>
            new UnauthorizedAccessException($"Access to the path '{path}' is denied.", new IOException("Permission denied", errno)),
        ErrorNumber.TryAgain =>
            new IOException($"The process cannot access the file '{path}' because it is being used by another process.", errno),
        ErrorNumber.FileExists => new IOException($"The file '{path}' already exists.", errno),
        ErrorNumber.NoSpace => new IOException($"No space left on device : '{path}'", errno),
        ErrorNumber.DirectoryNotEmpty => new IOException($"Directory not empty : '{path}'", errno),
        ErrorNumber.InvalidArgument => new IOException($"Invalid argument : '{path}'", errno),
        ErrorNumber.ReadOnlyFileSystem => new IOException($"Read-only file system : '{path}'", errno),
        _ => new IOException($"Input/output error : '{path}'", errno),
    };
}
