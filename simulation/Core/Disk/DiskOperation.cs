using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>One call in flight: it takes effect when its time is over, as a whole. Never reused.</summary>
internal abstract class DiskOperation(SimulatedDisk disk, string path) : ScheduledEvent
{
    /// <summary>Place in the disk's list of what is in flight.</summary>
    internal int Place { get; set; }

    /// <summary>Ascending in the order in which the calls began.</summary>
    internal long Number { get; set; }

    /// <summary>True when it changes nothing, neither what is seen nor what is durable.</summary>
    internal virtual bool OnlyReads => false;

    /// <summary>The process that began it.</summary>
    internal Incarnation? Process { get; set; }

    /// <summary>The task that began it; null for the harness.</summary>
    internal SimulatedTask? Owner { get; set; }

    /// <summary>How many continuations the owner had had when it began: a task that awaits it gets none before it ends.</summary>
    internal uint OwnerContinuations { get; set; }

    /// <summary>The file whose bytes or length it changes or flushes; null for none.</summary>
    internal virtual DiskInode? File => null;

    /// <summary>The file that it holds open; null for none.</summary>
    internal virtual DiskInode? HeldFile => File;

    /// <summary>Whether it changes bytes or length of <see cref="File"/>.</summary>
    internal virtual bool ChangesFile => false;

    /// <summary>The fault that makes it fail.</summary>
    internal abstract DiskFaultKind Error { get; }

    /// <summary>Whether the scenario has asked that it fails.</summary>
    internal bool MustFail { get; set; }

    /// <summary>For messages.</summary>
    internal string Path { get; } = path;

    protected SimulatedDisk Disk { get; } = disk;

    /// <summary>What it leaves behind, perhaps, when its process ends while it is in flight; null when that is nothing.</summary>
    /// <param name="copies">Given when it is to be done to a fork, and later: then it must hold bytes of its own.</param>
    internal virtual InFlightChange? Change(DiskCopies? copies) => null;

    protected internal override void Fire()
    {
        Disk.OperationLanding?.Invoke();
        Disk.Landed(this);
        Complete();
    }

    protected abstract void Complete();
}
