using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Threads;

/// <summary>
/// A semaphore of the C library. The runtime's own wait handles ask the simulator, which waits by this. Never freed: a thread of a machine
/// that has died may wait for ever.
/// </summary>
internal sealed unsafe partial class NativeSemaphore
{
    // sem_t has 32 bytes on 64-bit Linux.
    private const int Bytes = 64;

    private readonly void* _semaphore = NativeMemory.AllocZeroed(Bytes);
    private bool _endsWaiter;

    public NativeSemaphore() => _ = Initialize(_semaphore, 0, 0);

    /// <summary>Lets the one who waits go on, now or when it comes.</summary>
    public void Pass() => _ = Post(_semaphore);

    /// <summary>Waits to be passed.</summary>
    public void Wait()
    {
        // A signal interrupts it.
        while (Wait(_semaphore) != 0)
        {
        }

        if (_endsWaiter)
        {
            ExitThread(0);
        }
    }

    /// <summary>Ends the thread that waits. Unlike an exception, this runs no catch or finally block of its program.</summary>
    public void EndWaiter()
    {
        _endsWaiter = true;
        Pass();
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
