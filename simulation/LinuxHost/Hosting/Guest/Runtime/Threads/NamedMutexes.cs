using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>
/// The named mutexes of a process. Real ones would be shared with all machines and with real processes. A machine has one process, so
/// each name refers to an unnamed mutex, which exists while any handle to it is open.
/// </summary>
internal sealed class NamedMutexes
{
    private const string Global = @"Global\", Local = @"Local\";
    private const int NameLengthMax = 255;

    // The runtime reports results as Windows error codes.
    private const int NotFound = 2, AlreadyExists = 183;

    private readonly Dictionary<(string Name, bool IsOfUser), (Mutex Mutex, List<SafeWaitHandle> Handles)> _byName = [];

    /// <summary>Returns null to let the runtime continue, which it also does to reject an invalid name.</summary>
    /// <param name="subject">The name, if any.</param>
    /// <param name="isOfUser">Whether the name is private to the user.</param>
    /// <param name="creation">1 creates a missing mutex and takes it, 0 only creates it, and -1 does not create it.</param>
    public static object? Answer(object? subject, int isOfUser, int creation)
    {
        if (subject is not string name || Caller.Process is not { } process)
        {
            return null;
        }

        bool isGlobal = name.StartsWith(Global, StringComparison.Ordinal);
        string bare = isGlobal ? name[Global.Length..] : name.StartsWith(Local, StringComparison.Ordinal) ? name[Local.Length..] : name;
        return bare.Length is 0 or > NameLengthMax || bare.AsSpan().ContainsAny('/', '\\') ? null
            : process.Mutexes.Open((isGlobal ? name : bare, isOfUser != 0), creation);
    }

    private SafeWaitHandle Open((string Name, bool IsOfUser) key, int creation)
    {
        if (_byName.TryGetValue(key, out var named) && named.Handles.RemoveAll(static open => open.IsClosed) > 0 && named.Handles is [])
        {
            named.Mutex.Dispose();
            _byName.Remove(key);
        }

        bool exists = _byName.ContainsKey(key);
        if (!exists && creation < 0)
        {
            Marshal.SetLastPInvokeError(NotFound);
            return new SafeWaitHandle();
        }

        if (!exists)
        {
            _byName[key] = named = (new Mutex(initiallyOwned: creation > 0), []);
        }

        named.Handles.Add(new SafeWaitHandle(named.Mutex.SafeWaitHandle.DangerousGetHandle(), ownsHandle: false));
        Marshal.SetLastPInvokeError(exists ? AlreadyExists : 0);
        return named.Handles[^1];
    }
}
