// A real name would be shared with all other runs and programs. Linux has names only for mutexes.

using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Threads;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Gives each machine its own named mutexes, and refuses other named handles.</summary>
internal static class NamedHandleDetours
{
    private const string EventType = "System.Threading.EventWaitHandle", SemaphoreType = "System.Threading.Semaphore";
    private const string MutexType = "System.Threading.Mutex";

    // The values of .NET's OpenExistingResult.
    private const int Found = 0, NotFound = 1;

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour(MutexType, "CreateMutexCore")]
    private static bool CreateMutex(Mutex mutex, bool isOwned, string? name, ValueType options, ref bool isNew)
    {
        if (string.IsNullOrEmpty(name))
        {
            return false;
        }

        (NamedMutexes named, MutexName key) = (Run.Process.Part<NamedMutexes>(), Parse(name, options));
        SafeWaitHandle? existing = named.Open(key);
        (mutex.SafeWaitHandle, isNew) = (existing ?? named.Create(key, isOwned), existing is null);
        return true;
    }

    [Replaces(MutexType, "OpenExistingWorker")]
    private static int OpenMutex(string name, ValueType options, out Mutex? mutex)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        mutex = null;
        if (Run.Process.Part<NamedMutexes>().Open(Parse(name, options)) is not { } handle)
        {
            return NotFound;
        }

        mutex = new Mutex();
        mutex.SafeWaitHandle.Dispose();
        mutex.SafeWaitHandle = handle;
        return Found;
    }

    [Detour(EventType, "CreateEventCore")]
    private static void CreateEvent(EventWaitHandle created, bool isSet, EventResetMode mode, string? name) => RefuseName(name);

    [Detour(SemaphoreType, "CreateSemaphoreCore")]
    private static void CreateSemaphore(Semaphore created, int count, int limit, string? name) => RefuseName(name);

    [Detour(EventType, "OpenExistingWorker")]
    [Detour(SemaphoreType, "OpenExistingWorker")]
    private static void RefuseName(string? name)
    {
        if (!string.IsNullOrEmpty(name))
        {
            throw Run.Refuse($"uses the handle '{name}' of the real computer");
        }
    }

    private static MutexName Parse(string name, ValueType options)
    {
        var given = RuntimeMembers.Read(options, "_wasSpecified") is true
            ? RuntimeMembers.Read(options, "_options") as NamedWaitHandleOptions? : null;
        name = given is null ? name : RuntimeMembers.Method(options.GetType(), "GetNameWithSessionPrefix")
            .CreateDelegate<Func<string, string>>(options)(name);
        return MutexName.Parse(name, isOfUser: given?.CurrentUserOnly ?? true)
            ?? throw new IOException($"The name '{name}' of the mutex is not that of a file.");
    }
}
