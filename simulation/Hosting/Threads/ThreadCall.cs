namespace SimGraph.Hosting.Threads;

/// <summary>
/// What a patched method of System.Private.CoreLib asks the simulator. The numbers are compiled into private runtimes: never renumber.
/// </summary>
internal enum ThreadCall
{
    /// <summary><c>Thread.StartCore</c>: the thread object.</summary>
    Start = 0,

    /// <summary>First instruction of <c>Thread.StartHelper.Run</c>.</summary>
    Begin = 1,

    /// <summary>Last instruction of it.</summary>
    End = 2,

    /// <summary><c>Thread.Sleep</c>: milliseconds.</summary>
    Sleep = 3,

    /// <summary><c>Thread.Join</c>: the thread object, milliseconds.</summary>
    Join = 4,

    /// <summary><c>WaitHandle.WaitOneNoCheck</c>: the handle, milliseconds.</summary>
    WaitOne = 5,

    /// <summary><c>Monitor.Enter_Slowpath</c>: the lock object, which another thread holds.</summary>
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

    /// <summary>Before a program touches what another thread may see.</summary>
    Switch = 13,

    /// <summary>First instruction of a class constructor.</summary>
    BeginInitializer = 14,

    /// <summary>Last instruction of it.</summary>
    EndInitializer = 15,

    /// <summary>A type of a reusable assembly is about to initialize its static fields: its handle.</summary>
    UseStatics = 16,
}
