// GeneratedPagesTests copies the summary of each member to docs/reference/fault-model.md, but not its remarks.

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

    /// <summary>The machine is off, and loses unflushed writes.</summary>
    PowerLoss,

    /// <summary>
    /// The process is stopped gracefully. While faults are being injected, a service that outlasts its grace period is killed. Once the
    /// faults have ended, it gets another minute.
    /// </summary>
    Stop,

    /// <summary>The machine is cut off from all others, including clients.</summary>
    CutOff,

    /// <summary>The link between two machines is cut.</summary>
    Partition,

    /// <summary>The process is frozen, as by SIGSTOP.</summary>
    Pause,

    /// <summary>The machine loses power, and gets an empty disk.</summary>
    /// <remarks>If the scenario does not allow that, the machine only crashes.</remarks>
    Wipe,

    /// <summary>Links carry 2,000 bytes per second, or <c>amount</c> in Compose.</summary>
    /// <remarks>In a scenario, it affects the link between two machines.</remarks>
    Slow,

    /// <summary>The latest disk call fails, if it is still in progress.</summary>
    /// <remarks>Useful for faults at events.</remarks>
    FailedDiskCall,

    /// <summary>The latest disk call is delayed, if it is still in progress.</summary>
    /// <remarks>The delay is the duration of the fault. Useful for faults at events.</remarks>
    SlowDiskCall,

    /// <summary>The machine's connections to others are reset on its side, as by a firewall. A peer notices when it sends.</summary>
    ResetConnections,

    /// <summary>All unreliable machines lose power at once.</summary>
    /// <remarks>In a scenario, those are all machines of the script.</remarks>
    PowerLossOfAll,

    /// <summary>Every flush fails on all unreliable machines. At the end, they lose power.</summary>
    /// <remarks>In a scenario, those are all machines of the script. They restart at once.</remarks>
    StorageOutage,

    /// <summary>The disk hangs for <c>amount</c> ms, a minute at most, and the process is stopped meanwhile.</summary>
    StopOnHungDisk,

    /// <summary>The process is killed, restarted, and stopped during its first 20 ms.</summary>
    StopWhileStarting,

    /// <summary>
    /// The process is frozen, and its timers stop. A service's monotonic clock stops too. In a scenario, that clock stops only with
    /// <c>ClockStopsWhileSuspended</c>.
    /// </summary>
    Suspend,

    /// <summary>The machine is cut off from its peers, but clients or the workload still reach it.</summary>
    /// <remarks>In a scenario, its peers are the other machines of the script.</remarks>
    CutFromPeers,

    /// <summary>Links are cut in one direction; in Compose, from <c>on</c> to <c>others</c>.</summary>
    /// <remarks>In a scenario, one link is cut: from the machine if the amount is negative, otherwise toward it.</remarks>
    OneWayCut,

    /// <summary>The links between two groups are cut.</summary>
    /// <remarks>In a scenario, the machines whose bits are set in the amount are cut off from the other machines of the script.</remarks>
    Split,

    /// <summary>Links have <c>amount</c> ms more latency: by default 1,000 in Compose, and at most 2,000 in a scenario.</summary>
    /// <remarks>In a scenario, it affects the links to the machine's peers.</remarks>
    Clog,

    /// <summary>Name lookups fail.</summary>
    DnsFailure,

    /// <summary>Name lookups get no response.</summary>
    DnsStall,

    /// <summary>The wall clock is off by <c>amount</c> ms.</summary>
    ClockJump,

    /// <summary>The clocks drift by <c>amount</c> parts per million.</summary>
    /// <remarks>In a scenario, the drift does not end.</remarks>
    ClockDrift,

    /// <summary>The disk has no space.</summary>
    DiskFull,

    /// <summary>All disk calls block.</summary>
    DiskStall,

    /// <summary>Every read from the disk fails.</summary>
    ReadError,

    /// <summary>The next write to the disk fails.</summary>
    WriteError,

    /// <summary>The next flush fails.</summary>
    FailedFlush,

    /// <summary>Every flush fails, even after a restart.</summary>
    FailingDevice,

    /// <summary>
    /// A second process runs on the same disk. If the two processes of a service write in turns, that is the violation
    /// <c>hosted.two-writers</c>. At the end both are killed, and the service restarts.
    /// </summary>
    /// <remarks>Not supported by <see cref="MachineFaults"/>.</remarks>
    StartTwice,

    /// <summary>Another machine runs with the same identity and an empty disk.</summary>
    /// <remarks>Not supported by <see cref="MachineFaults"/>.</remarks>
    Clone,

    /// <summary><c>stat</c> fails for existing files.</summary>
    /// <remarks>Not supported by <see cref="MachineFaults"/>.</remarks>
    StatError,

    /// <summary>Each name resolves to a silent address, followed by the right ones.</summary>
    /// <remarks>Not supported by <see cref="MachineFaults"/>.</remarks>
    DeadAddress,

    /// <summary>
    /// Bytes in transit from the machine are lost, and both ends are reset. In a script, <c>drop-answer</c> does that to one connection.
    /// </summary>
    /// <remarks>Useful for faults at events: at <c>send</c>, it loses the response to a request that has been handled.</remarks>
    LoseInFlight,

    /// <summary>Writes to standard output and standard error block.</summary>
    /// <remarks>Not supported by <see cref="MachineFaults"/>.</remarks>
    OutputStall,

    /// <summary>A rolling upgrade to another build.</summary>
    /// <remarks>It pauses for the duration after each replica. Only for hosted services.</remarks>
    Upgrade,

    /// <summary>Some tasks of the process do not run.</summary>
    /// <remarks>
    /// <see cref="MachineFault.Task"/> names them. Otherwise the amount, modulo 6, selects: 0 the task that caused the event (or the next
    /// one to run), 1 only its next continuation, 2 one kind of the tasks that are alive, 3 the scope of such a task, 4 all work that
    /// continues after a disk read, 5 only the next such work of each task. Not for hosted services.
    /// </remarks>
    Starve,

    /// <summary>The connection of one call is reset before the server receives it.</summary>
    /// <remarks>Only for hosted programs.</remarks>
    RequestLost,

    /// <summary>The server executes one call, and the connection is reset in place of the response.</summary>
    /// <remarks>Only for hosted programs.</remarks>
    AnswerLost,

    /// <summary>The server refuses one call, and keeps the connection.</summary>
    /// <remarks>Examples are a deadlock and status 503. Only for hosted programs.</remarks>
    TransientError,

    /// <summary>The server receives one call only when the fault ends; in a sweep, after 0.8 s.</summary>
    /// <remarks>Only for hosted programs.</remarks>
    Hold,

    /// <summary>An AMQP broker delivers a message again, although its consumer has acknowledged it.</summary>
    /// <remarks>Only for hosted programs.</remarks>
    Redelivery,

    /// <summary>
    /// The disk is copied while the machine runs on. At the end, the process is killed, and restarts on that older copy.
    /// </summary>
    /// <remarks>Not for hosted services.</remarks>
    Rollback,

    /// <summary>A file, or a folder with its files, is deleted under the process. Open files stay usable.</summary>
    /// <remarks>The amount selects the path. Not for hosted services.</remarks>
    DeleteFiles,

    /// <summary>The machine's links carry 256 KiB per second, and each connection buffers 4 MiB before its writer waits.</summary>
    /// <remarks>Not for hosted services.</remarks>
    Bufferbloat,
}
