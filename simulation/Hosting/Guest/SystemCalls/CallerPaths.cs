using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Files;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Linux.Files;

namespace SimGraph.Hosting.Guest.SystemCalls;

/// <summary>Resolves the paths of the calling process, on its simulated disk or among the real files.</summary>
internal static unsafe class CallerPaths
{
    public static bool IsDeletedCopy(string place) => ReplacedFiles.Hides(Caller.Process!.Machine, place) && !Exists(place);

    public static bool Exists(string place) => Caller.Process!.Files.Exists(place);

    /// <summary>Returns the path on the simulated disk, or null if the real file system handles the call.</summary>
    public static string? Simulated(byte* path, ref bool real)
    {
        if (Caller.Process is { } process
            && MachineFiles.Resolve(process.Machine, Marshal.PtrToStringUTF8((nint)path)!, followsLast: true, out string place) == 0
            && MachineFiles.Exists(process.Machine, place))
        {
            return place;
        }

        real = true;
        return null;
    }

    /// <summary>
    /// Finds the place of a path on the simulated disk. Returns false for the simulator's own calls, or after setting the errno.
    /// </summary>
    public static bool TryResolve(byte* path, bool followsLast, ref bool real, out string place)
    {
        place = string.Empty;
        real = Caller.Process is null;
        int error = real ? 0 : MachineFiles.Resolve(Caller.Process!.Machine, Marshal.PtrToStringUTF8((nint)path)!, followsLast, out place);
        return !real && (error == 0 || Errno.Fail(error) == 0);
    }

    /// <summary>Whether the real system would take the path to another place, because of a simulated link or working folder.</summary>
    public static bool IsRedirected(byte* path, string place) =>
        *path != '/' || MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)path)!) != place;
}
