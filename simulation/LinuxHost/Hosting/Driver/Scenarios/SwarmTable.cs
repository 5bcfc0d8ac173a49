// With the table of --machine, a program that is written with ordinary care must pass. Its aimed faults are short, and spare connections
// within a machine. Disks return no errors, because a correct program may exit on one. A surviving write keeps its first sector, so a
// program may append short lines without checksums. Real file systems can leave zeros in place of such an append, and only the other
// profiles show that.
//
// Services have fewer faults of more kinds, so that a failure shrinks quickly. Their outages may last minutes, because they have a healing
// phase and restart policies.
//
// With --machine, faults occur at random times, and in swarm also at events, such as between a write and its flush.

using SimGraph.Hosting.Model.Description;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>What <see cref="SystemSwarm"/> draws. The numbers of events are divided into bands, which have equally many faults.</summary>
internal sealed record SwarmTable(params IReadOnlyList<SwarmRow> Rows)
{
    /// <summary>Few faults, so that failures shrink quickly. The weights favor what protocols get wrong most often.</summary>
    public static SwarmTable OfServices { get; } = new(
        new("lost-answers", 4, [LoseInFlight]),
        new("ends", 6, [Crash, PowerLoss, Stop, PowerLossOfAll, Wipe, StartTwice]),
        new("links", 4, [Partition, OneWayCut, Split, CutOff, CutFromPeers, Clog, Slow, ResetConnections]),
        new("pauses", 1, [Pause, Suspend, OutputStall]),
        new("names", 1, [DnsFailure, DnsStall, DeadAddress]),
        new("disks", 3, [DiskStall, DiskFull, ReadError, WriteError, FailedFlush, FailingDevice, StorageOutage, StatError]),
        new("clocks", 1, [ClockJump, ClockDrift]));

    /// <summary>See <see cref="SystemRules.HasShortFaults"/>. Disks only stall, because a correct program may exit on an error.</summary>
    public static SwarmTable OfShortFaults { get; } = new(
        new("lost-answer", 1, [LoseInFlight], [ConnectionTurns.Answer]),
        new("late-message", 1, [Partition], ["send"]),
        new("after-flush", 1, [Crash], ["flush"]),
        new("before-flush", 1, [PowerLoss], ["write"]),

        // A machine without power sends no reset, so only a timeout ends the read of a peer that has received half of an answer.
        new("after-send", 1, [PowerLoss], ["send"]),
        new("interruption", 1, [.. RandomMachineFaults.Kinds, DiskStall], ["deliver", "send", "write"]))
    {
        Bands = 4,
        OctavesPerBand = 4,
        FirstOctaveEvents = 2,
        DensityMax = 2,
        IsDense = true,
        OutageMax = RandomMachineFaults.DurationMax,
        CutsOffReliable = false,
        HasRecurringFaults = true,
    };

    public int Bands { get; init; } = 5;

    public int OctavesPerBand { get; init; } = 3;

    public int FirstOctaveEvents { get; init; } = 1;

    /// <summary>The most faults in a band, in the profile <c>swarm</c>.</summary>
    public int DensityMax { get; init; } = 3;

    /// <summary>Whether the density applies to each row instead of all together, and every run with faults has network rates.</summary>
    public bool IsDense { get; init; }

    public TimeSpan OutageMax { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Whether <see cref="CutOff"/> affects all services, as the other faults of the network do.</summary>
    public bool CutsOffReliable { get; init; } = true;

    /// <summary>Whether unreliable machines also fail at random times. Outside the profile <c>swarm</c>, that replaces the rows.</summary>
    public bool HasRecurringFaults { get; init; }
}
