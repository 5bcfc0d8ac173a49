using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>
/// A POSIX semaphore. The simulator blocks on these, because it intercepts the runtime's own wait handles. It is never freed, since a
/// thread of a crashed machine may wait on it forever.
/// </summary>
internal sealed unsafe partial class NativeSemaphore
{
    // sem_t has 32 bytes on 64-bit Linux.
    private const int Bytes = 64;

    private readonly void* _semaphore = NativeMemory.AllocZeroed(Bytes);
    private bool _endsWaiter;
    private volatile bool _keepsWaiter;

    public NativeSemaphore() => _ = Initialize(_semaphore, 0, 0);

    /// <summary>Releases the current or next waiter.</summary>
    public void Pass() => _ = Post(_semaphore);

    public void Wait()
    {
        // Retries when a signal interrupts the wait.
        while (Wait(_semaphore) != 0 || (_endsWaiter && (_keepsWaiter = Marshal.GetExceptionPointers() != 0)))
        {
        }

        if (_endsWaiter)
        {
            ExitThread(0);
        }
    }

    /// <summary>
    /// Terminates the waiting thread. Unlike an exception, this runs none of the program's catch or finally blocks. A thread that is
    /// handling an exception stays blocked instead: the runtime keeps that state on the stack, and would read it after the stack is freed.
    /// </summary>
    public void EndWaiter(Thread thread)
    {
        _endsWaiter = true;
        Pass();
        while (!thread.Join(millisecondsTimeout: 1) && !_keepsWaiter)
        {
        }
    }

    [LibraryImport("libc", EntryPoint = "pthread_exit")]
    private static partial void ExitThread(nint result);

    [LibraryImport("libc", EntryPoint = "sem_init")]
    private static partial int Initialize(void* semaphore, int isShared, uint value);

    [LibraryImport("libc", EntryPoint = "sem_post")]
    private static partial int Post(void* semaphore);

    [LibraryImport("libc", EntryPoint = "sem_wait")]
    private static partial int Wait(void* semaphore);
}
