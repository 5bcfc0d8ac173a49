using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Removes folders, and keeps the working folder of each process.</summary>
internal static unsafe class FolderHandlers
{
    public static int RmDir(byte* path, ref bool real) =>
        CallerPaths.TryResolve(path, followsLast: false, ref real, out string place)
            ? CallerFiles.Run(Caller.Process!.Files.RemoveFolder(place)) : -1;

    // The framework makes each path absolute before using it, so the real working folder need not change.
    public static int ChDir(byte* path, ref bool real)
    {
        if (!CallerPaths.TryResolve(path, followsLast: true, ref real, out string place))
        {
            return -1;
        }

        if (!Directory.Exists($"/{place}"))
        {
            return Errno.Fail(CallerPaths.Exists(place) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile);
        }

        Caller.Process!.Descriptors.WorkingFolder = MachineFiles.Decode($"/{place}");
        return 0;
    }

    public static byte* GetCwd(byte* buffer, int length, ref bool real)
    {
        if (Caller.Process?.Descriptors.WorkingFolder is not { } folder)
        {
            real = true;
            return null;
        }

        if (Encoding.UTF8.GetByteCount(folder) >= length)
        {
            Errno.Fail(ErrorNumber.OutOfRange);
            return null;
        }

        CallBuffers.PutText(folder, buffer, length);
        return buffer;
    }
}
