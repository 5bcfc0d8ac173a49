using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Classifies the kinds of faults.</summary>
internal static class FaultKinds
{
    /// <summary>Returns the name in Compose files, event logs and fault counts.</summary>
    public static string NameOf(MachineFaultKind kind) =>
        string.Concat(kind.ToString().Select(static letter => char.IsUpper(letter) ? $"-{char.ToLowerInvariant(letter)}" : $"{letter}"))
            .TrimStart('-');

    /// <summary>Whether a hosted system can list it. The others need a scenario's programs, a call in progress, or several steps.</summary>
    public static bool IsSupported(MachineFaultKind kind) =>
        Enum.IsDefined(kind) && !IsOnlyForScenarios(kind)
            && kind is not (FailedDiskCall or SlowDiskCall or StopOnHungDisk or StopWhileStarting);

    /// <summary>Whether hosted programs cannot get it in any way.</summary>
    public static bool IsOnlyForScenarios(MachineFaultKind kind) => kind is Clone or Starve or Rollback or DeleteFiles or Bufferbloat;

    /// <summary>
    /// Whether only a list of faults enables the kind. Ordinary care does not withstand these: they need replication, file locks, a
    /// storage engine, or a connect to several addresses at once. Even SQLite's write-ahead log loses data after a failed flush.
    /// </summary>
    public static bool IsOptIn(MachineFaultKind kind) =>
        kind is Wipe or StartTwice or OutputStall or DeadAddress or StatError or FailedFlush or FailingDevice or StorageOutage
            or Rollback or DeleteFiles or Bufferbloat;

    /// <summary>Whether the kind acts on the system calls of ordinary code, which a program on <c>IPlatform</c> does not make.</summary>
    public static bool IsOfSystemCall(MachineFaultKind kind) => kind is OutputStall or DeadAddress or StatError;

    /// <summary>Whether the machine is off while the fault lasts.</summary>
    public static bool KeepsOff(MachineFaultKind kind) => kind is Crash or PowerLoss or PowerLossOfAll or Stop or Wipe;

    public static bool EndsProcess(MachineFaultKind kind) => KeepsOff(kind) || kind is StorageOutage or StartTwice;

    /// <summary>Whether the kind affects all its machines together, and needs no targets.</summary>
    public static bool AffectsAll(MachineFaultKind kind) => kind is PowerLossOfAll or StorageOutage;

    /// <summary>Whether the kind affects the links between two groups of machines.</summary>
    public static bool HasOtherSide(MachineFaultKind kind) => kind is Partition or Split or OneWayCut or Slow or Clog;

    /// <summary>Whether the kind strikes a single call of a hosted program.</summary>
    public static bool IsOfCall(MachineFaultKind? kind) => kind is RequestLost or AnswerLost or TransientError or Hold or Redelivery;

    public static bool IsOfNetwork(MachineFaultKind kind) => HasOtherSide(kind) || IsOfCall(kind)
        || kind is CutOff or CutFromPeers or ResetConnections or LoseInFlight or DnsFailure or DnsStall or DeadAddress or Bufferbloat;

    /// <summary>Whether calls to the disk return errors, on which a correct program may exit.</summary>
    public static bool IsDiskError(MachineFaultKind kind) =>
        kind is DiskFull or ReadError or WriteError or FailedFlush or FailingDevice or StorageOutage or StatError;

    public static bool IsOfDisk(MachineFaultKind kind) => IsDiskError(kind) || kind is DiskStall or Rollback or DeleteFiles;

    /// <summary>Whether the fault is over as soon as it has been injected.</summary>
    public static bool IsInstant(MachineFaultKind kind) => kind is ResetConnections or LoseInFlight;
}
