using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>
/// A recursive mutex in the memory of a <c>pthread_mutex_t</c>. Its owner may wait for the disk, so a thread that blocked on a real mutex
/// would stop the whole run.
/// </summary>
internal unsafe struct SqliteMutex
{
    private const int Busy = 16;

    private int _owner;
    private int _depth;

    [UnmanagedCallersOnly]
    public static int Initialize(SqliteMutex* mutex)
    {
        *mutex = default;
        return 0;
    }

    [UnmanagedCallersOnly]
    public static int Lock(SqliteMutex* mutex)
    {
        while (!mutex->TryEnter())
        {
            WaitFor(mutex);
        }

        return 0;
    }

    [UnmanagedCallersOnly]
    public static int TryLock(SqliteMutex* mutex) => mutex->TryEnter() ? 0 : Busy;

    [UnmanagedCallersOnly]
    public static int Unlock(SqliteMutex* mutex)
    {
        mutex->_depth--;
        return 0;
    }

    private static void WaitFor(SqliteMutex* mutex) => Caller.Process!.WaitUntil(() => mutex->_depth == 0, "a mutex of SQLite");

    private bool TryEnter()
    {
        int self = Environment.CurrentManagedThreadId;
        if (_depth > 0 && _owner != self)
        {
            return false;
        }

        (_owner, _depth) = (self, _depth + 1);
        return true;
    }
}
