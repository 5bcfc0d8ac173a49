namespace SimGraph.Simulation.Faults;

/// <summary>
/// The faults that a script can inject. A machine that a fault ends restarts after the fault's duration. The amount of a fault is
/// <see cref="MachineFault.Other"/> or <see cref="TriggeredFault{TKind}.Argument"/>. New kinds go at the end, because plans depend on the
/// order.
/// </summary>
#if REGRESSION_PACKAGE
internal enum MachineFaultKind
#else
public enum MachineFaultKind
#endif
{
    /// <summary>The process is killed.</summary>
    Crash,

    /// <summary>The machine loses power.</summary>
    PowerLoss,

    /// <summary>The process is stopped gracefully.</summary>
    Stop,

    /// <summary>The machine is cut off from all others, including clients.</summary>
    CutOff,

    /// <summary>The link between two machines is cut.</summary>
    Partition,

    /// <summary>The process is paused, as by SIGSTOP.</summary>
    Pause,

    /// <summary>The machine loses its disk. If the scenario does not allow that, it only crashes.</summary>
    Wipe,

    /// <summary>The link between two machines has little bandwidth.</summary>
    Slow,

    /// <summary>The latest disk call fails, if it is still in progress. Useful for faults at events.</summary>
    FailedDiskCall,

    /// <summary>The latest disk call is delayed by the duration, if it is still in progress. Useful for faults at events.</summary>
    SlowDiskCall,

    /// <summary>All connections of the machine are reset.</summary>
    ResetConnections,

    /// <summary>All machines lose power at once.</summary>
    PowerLossOfAll,

    /// <summary>Flushes fail on all machines for the duration. Then all lose power, and restart at once.</summary>
    StorageOutage,

    /// <summary>The disk hangs for the amount in milliseconds, a minute at most, and the process is stopped meanwhile.</summary>
    StopOnHungDisk,

    /// <summary>The process is killed, restarted, and stopped during its first 20 milliseconds.</summary>
    StopWhileStarting,

    /// <summary>The machine is suspended, so its timers fire late by the duration.</summary>
    Suspend,

    /// <summary>The machine is cut off from the other machines of the script. Clients still reach it.</summary>
    CutFromPeers,

    /// <summary>A link is cut in one direction: from the machine if the amount is negative, otherwise toward it.</summary>
    OneWayCut,

    /// <summary>The machines whose bits are set in the amount are cut off from the other machines of the script.</summary>
    Split,

    /// <summary>The links to the machine's peers have more latency: the amount in milliseconds, two seconds at most.</summary>
    Clog,

    /// <summary>Name lookups fail.</summary>
    DnsFailure,

    /// <summary>Name lookups are not answered.</summary>
    DnsStall,

    /// <summary>The wall clock jumps by the amount, in milliseconds.</summary>
    ClockJump,

    /// <summary>From now on, the clocks drift by the amount, in parts per million.</summary>
    ClockDrift,

    /// <summary>The disk is full.</summary>
    DiskFull,

    /// <summary>The disk hangs.</summary>
    DiskStall,

    /// <summary>Every read from the disk fails.</summary>
    ReadError,

    /// <summary>The next write to the disk fails.</summary>
    WriteError,

    /// <summary>The next flush fails.</summary>
    FailedFlush,

    /// <summary>Every flush fails, even after a restart.</summary>
    FailingDevice,

    /// <summary>A second process starts on the same disk. Not supported by <see cref="MachineFaults"/>.</summary>
    StartTwice,

    /// <summary>Another machine runs with the same identity and an empty disk. Not supported by <see cref="MachineFaults"/>.</summary>
    Clone,

    /// <summary><c>stat</c> fails for existing files. Only for hosted services.</summary>
    StatError,

    /// <summary>Each name resolves to a dead address, followed by the right one. Only for hosted services.</summary>
    DeadAddress,

    /// <summary>
    /// The bytes in transit from the machine to others are lost, and both ends of their connections are reset. Useful for faults at
    /// events: at <c>send</c>, it loses the answer to a request that has been handled.
    /// </summary>
    LoseInFlight,

    /// <summary>Writes to standard output and standard error block. Only for hosted services.</summary>
    OutputStall,

    /// <summary>A rolling upgrade to another build, which pauses for the duration after each replica. Only for hosted services.</summary>
    Upgrade,

    /// <summary>
    /// Some tasks of the process get no processor, while the others run. <see cref="MachineFault.Task"/> names them. Otherwise the amount,
    /// modulo 6, selects: 0 the task that caused the event (or the next one to run), 1 only its next continuation, 2 one kind of the tasks
    /// that are alive, 3 the scope of such a task, 4 all work that continues after a disk read, 5 only the next such work of each task.
    /// Not for hosted services.
    /// </summary>
    Starve,

    /// <summary>The connection of one call is reset before its server receives it. Only for hosted programs.</summary>
    RequestLost,

    /// <summary>The server executes one call, and the connection is reset in place of the answer. Only for hosted programs.</summary>
    AnswerLost,

    /// <summary>The server refuses one call, as with a deadlock or status 503. Only for hosted programs.</summary>
    TransientError,

    /// <summary>The server receives one call only when the fault ends. Only for hosted programs.</summary>
    Hold,

    /// <summary>A broker delivers one message again, although its consumer has acknowledged it. Only for hosted programs.</summary>
    Redelivery,
}
