using Microsoft.Win32.SafeHandles;

namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>
/// The named mutexes of a process. Real ones would be shared with all machines and with real processes. A machine has one process, so
/// each name refers to an unnamed mutex, which exists while any handle to it is open.
/// </summary>
internal sealed class NamedMutexes
{
    private readonly Dictionary<MutexName, (Mutex Mutex, List<SafeWaitHandle> Handles)> _byName = [];

    /// <summary>Returns a further handle of a mutex; null if it does not exist.</summary>
    public SafeWaitHandle? Open(MutexName name)
    {
        if (_byName.TryGetValue(name, out var named) && named.Handles.RemoveAll(static open => open.IsClosed) > 0 && named.Handles is [])
        {
            named.Mutex.Dispose();
            _byName.Remove(name);
        }

        return _byName.ContainsKey(name) ? AddHandle(name) : null;
    }

    /// <summary>Returns the first handle of a mutex that <see cref="Open"/> has not found.</summary>
    public SafeWaitHandle Create(MutexName name, bool isOwned)
    {
        _byName.Add(name, (new Mutex(isOwned), []));
        return AddHandle(name);
    }

    private SafeWaitHandle AddHandle(MutexName name)
    {
        (Mutex mutex, List<SafeWaitHandle> handles) = _byName[name];
        handles.Add(new SafeWaitHandle(mutex.SafeWaitHandle.DangerousGetHandle(), ownsHandle: false));
        return handles[^1];
    }
}
