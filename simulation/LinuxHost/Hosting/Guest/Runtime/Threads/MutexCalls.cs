using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Kernel.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Creates and opens named mutexes in the <see cref="NamedMutexes"/> of the calling process.</summary>
internal static class MutexCalls
{
    // The runtime reports results as Windows error codes.
    private const int NotFound = 2, AlreadyExists = 183;

    /// <summary>Returns null to let the runtime continue, which it also does to reject an invalid name.</summary>
    /// <param name="subject">The name, if any.</param>
    /// <param name="isOfUser">Whether the name is private to the user.</param>
    /// <param name="creation">1 creates a missing mutex and takes it, 0 only creates it, and -1 does not create it.</param>
    public static object? Answer(object? subject, int isOfUser, int creation)
    {
        if (subject is not string text || Caller.Process is not { } process || MutexName.Parse(text, isOfUser != 0) is not { } name)
        {
            return null;
        }

        SafeWaitHandle? existing = process.Mutexes.Open(name);
        SafeWaitHandle handle = existing ?? (creation < 0 ? new SafeWaitHandle() : process.Mutexes.Create(name, isOwned: creation > 0));
        Marshal.SetLastPInvokeError(existing is not null ? AlreadyExists : creation < 0 ? NotFound : 0);
        return handle;
    }
}
