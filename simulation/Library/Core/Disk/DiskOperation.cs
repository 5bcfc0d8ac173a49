using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>One call in flight. It takes effect atomically when its latency has elapsed. Never reused.</summary>
internal abstract class DiskOperation(SimulatedDisk disk, string path) : ScheduledEvent
{
    /// <summary>Index in the disk's list of in-flight calls.</summary>
    internal int Place { get; set; }

    /// <summary>Increases in the order in which calls start.</summary>
    internal long Number { get; set; }

    /// <summary>True if the call changes neither the visible nor the durable state.</summary>
    internal virtual bool OnlyReads => false;

    internal bool IsDeletion { get; init; }

    internal Incarnation? Process { get; set; }

    /// <summary>The calling task; null for the harness.</summary>
    internal SimulatedTask? Owner { get; set; }

    /// <summary>The time at which the call began, in ticks.</summary>
    internal long BegunAt { get; set; }

    /// <summary>The calls that it follows without a pause; null if none of them has failed.</summary>
    internal CallSeries? Series { get; set; }

    /// <summary>The owner's continuation count at the start of the call. It stays the same while the owner awaits the call.</summary>
    internal uint OwnerContinuations { get; set; }

    /// <summary>The file that the call changes or flushes; null for none.</summary>
    internal virtual DiskInode? File => null;

    /// <summary>The file that the call holds open; null for none.</summary>
    internal virtual DiskInode? HeldFile => File;

    /// <summary>Whether the call changes the bytes or length of <see cref="File"/>.</summary>
    internal virtual bool ChangesFile => false;

    /// <summary>The kind of fault that fails this call.</summary>
    internal abstract DiskFaultKind Error { get; }

    /// <summary>Whether the scenario has requested that this call fail.</summary>
    internal bool MustFail { get; set; }

    /// <summary>The frames that began the call, if events carry stacks.</summary>
    internal string? Stack { get; set; }

    /// <summary>Used only in messages.</summary>
    internal string Path { get; } = path;

    protected SimulatedDisk Disk { get; } = disk;

    /// <summary>The change that may still take effect if the process ends during the call; null for none.</summary>
    /// <param name="copies">Set if the change will be applied later, to a fork. The change must then own a copy of its bytes.</param>
    internal virtual InFlightChange? Change(DiskCopies? copies) => null;

    protected internal override void Fire()
    {
        Disk.OperationLanding?.Invoke();
        Disk.Landed(this);
        Complete();
    }

    protected abstract void Complete();
}
