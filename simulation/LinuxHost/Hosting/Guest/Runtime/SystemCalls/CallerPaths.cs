using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Resolves the paths of the calling process, on its simulated disk or among the real files.</summary>
internal static unsafe class CallerPaths
{
    public static bool Exists(string place) => Caller.Process!.Files.Exists(place);

    /// <summary>Returns the place of an existing path. Returns null after setting the errno, or if the real system can answer.</summary>
    public static string? Simulated(byte* path, ref bool real)
    {
        if (!TryResolve(path, followsLast: true, ref real, out string place))
        {
            return null;
        }

        if (!Exists(place))
        {
            Errno.Fail(ErrorNumber.NoSuchFile);
            return null;
        }

        real = FindReal(place, followsLink: true)?.Path == Marshal.PtrToStringUTF8((nint)path);
        return real ? null : place;
    }

    /// <summary>Returns the real file that the process sees at a place; null if there is none, or the simulated disk has one.</summary>
    public static (string Path, RealFiles.Status Status)? FindReal(string place, bool followsLink) =>
        !MachineFiles.Exists(Caller.Process!.Machine, place) && Caller.Process.Files.Lower.RealPathOf(place) is { } path
            && RealFiles.StatusOf(path, followsLink) is { } status ? (path, status) : null;

    /// <summary>
    /// Finds the place of a path on the simulated disk. Returns false for the simulator's own calls, or after setting the errno.
    /// </summary>
    public static bool TryResolve(byte* path, bool followsLast, ref bool real, out string place)
    {
        place = string.Empty;
        real = Caller.Process is null;
        if (Caller.Process is not { } process)
        {
            UsedInputs.Current?.AddPath(Marshal.PtrToStringUTF8((nint)path)!);
            return false;
        }

        string full = *path == 0 ? string.Empty : Path.GetFullPath(Marshal.PtrToStringUTF8((nint)path)!);
        int error = MachineFiles.Resolve(process.Machine, process.Files.Lower, full, followsLast, out place);
        return error == 0 || Errno.Fail(error) == 0;
    }
}
