using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Reports the failure of a call in the form that the framework expects.</summary>
internal static partial class Errno
{
    /// <summary>File calls report failure by returning -1 and setting errno.</summary>
    public static int Fail(int error)
    {
        Caller.Error = error;
        return -1;
    }

    /// <summary>Converts an errno to the framework's own error code, which socket calls return.</summary>
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_ConvertErrorPlatformToPal")]
    public static partial int ToPal(int error);

    public static int SocketResult(int error) => error == 0 ? 0 : ToPal(error);
}
