namespace SimGraph.Hosting.Threads;

/// <summary>
/// The calls that patched code makes to the simulator, and their arguments. The numbers are compiled into private runtimes: never renumber
/// them.
/// </summary>
internal enum ThreadCall
{
    /// <summary><c>Thread.StartCore</c>: the thread object.</summary>
    Start = 0,

    /// <summary>First instruction of <c>Thread.StartHelper.Run</c>.</summary>
    Begin = 1,

    /// <summary>Last instruction of <c>Thread.StartHelper.Run</c>.</summary>
    End = 2,

    /// <summary><c>Thread.Sleep</c>: milliseconds.</summary>
    Sleep = 3,

    /// <summary><c>Thread.Join</c>: the thread object, milliseconds.</summary>
    Join = 4,

    /// <summary><c>WaitHandle.WaitOneNoCheck</c>: the handle, milliseconds.</summary>
    WaitOne = 5,

    /// <summary><c>Monitor.Enter_Slowpath</c> and <c>TryEnter_Slowpath</c>: the lock object, milliseconds.</summary>
    EnterLock = 6,

    /// <summary><c>Monitor.Wait</c>: the lock object, milliseconds.</summary>
    WaitForPulse = 7,

    /// <summary><c>Monitor.Pulse</c>: the lock object.</summary>
    Pulse = 8,

    /// <summary><c>Monitor.PulseAll</c>: the lock object.</summary>
    PulseAll = 9,

    /// <summary><c>ThreadPoolWorkQueue.Enqueue</c> and <c>EnqueueAtHighPriority</c>: the work item.</summary>
    QueueWork = 10,

    /// <summary><c>TimerQueue.SetTimer</c>: the timer queue, milliseconds.</summary>
    SetTimer = 11,

    /// <summary><c>Environment.Exit</c>: the exit code.</summary>
    Exit = 12,

    /// <summary>Before a program accesses state that another thread could observe.</summary>
    Switch = 13,

    /// <summary>First instruction of a class constructor.</summary>
    BeginInitializer = 14,

    /// <summary>Last instruction of a class constructor.</summary>
    EndInitializer = 15,

    /// <summary><c>WaitHandle.WaitMultiple</c> and <c>WaitAnyMultiple</c>: an array of the handles, milliseconds.</summary>
    WaitAny = 17,

    /// <summary>A multiple wait with <c>waitAll</c> set. The patch computes this value as <see cref="WaitAny"/> + 1.</summary>
    WaitAll = 18,

    /// <summary><c>Thread.SpinWait</c> and <c>Thread.Yield</c>.</summary>
    Spin = 19,

    /// <summary><c>Thread.Interrupt</c>: the thread object.</summary>
    Interrupt = 20,

    /// <summary><c>PortableThreadPool.WaitThread.RegisterWaitHandle</c>: the wait thread.</summary>
    RegisterWait = 21,

    /// <summary>Before the command line, the base directory or the entry assembly is read.</summary>
    Identify = 22,

    /// <summary><c>Environment.FailFast</c>: the message.</summary>
    FailFast = 23,

    /// <summary>Before a mutex is created or opened: its name, if any.</summary>
    OpenMutex = 24,
}
