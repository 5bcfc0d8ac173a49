using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Names faults in plain words.</summary>
internal static partial class FaultNouns
{
    public static bool IsKnown(string name) => Known(name) is not null;

    public static string Of(string name) => Known(name) ?? Words(name);

    /// <summary>For instance, <c>one connection reset</c> or <c>3 partial reads</c>.</summary>
    public static string Counted(string name, int count)
    {
        string noun = Of(name);
        return count == 1 ? $"one {noun}"
            : FormattableString.Invariant($"{count} {noun}{(noun is [.., 's' or 'h'] ? "es" : "s")}");
    }

    /// <summary>Turns <c>PowerLoss</c> into <c>power loss</c>, and <c>network.give-up</c> into <c>network give up</c>.</summary>
    public static string Words(string name) => Boundary().Replace(name, " ").ToLowerInvariant();

    private static string? Known(string name) => name switch
    {
        "network.reset" or "network.lost-in-flight" => "connection reset",
        "network.half-open" => "half-open connection",
        "network.silence" or "network.mute" => "silent connection",
        "network.stall" => "stalled connection",
        "network.connect-refused" => "refused connection",
        "network.connect-hang" => "unanswered connection attempt",
        "network.clog" or "network.slow-link" or "Slow" => "slow link",
        "network.partial-read" => "partial read",
        "network.segmentation" => "split send",
        "network.partition.isolation" or "CutOff" or "CutFromPeers" => "network isolation",
        "network.partition.two-way" or "Partition" or "Split" => "partition",
        "network.partition.one-way" or "OneWayCut" => "one-way partition",
        "disk.read-error" => "read error",
        "disk.write-error" => "write error",
        "disk.failed-flush" => "failed flush",
        "disk.failed-directory-flush" => "failed directory flush",
        "disk.metadata-error" => "failed file operation",
        "disk.full" or "DiskFull" => "full disk",
        "disk.bit-rot" => "corrupted block",
        "disk.misdirected-write" => "misdirected write",
        "disk.rollback" => "older copy of the disk",
        "disk.deleted" or "DeleteFiles" => "deleted file",
        "disk.stall" => "disk stall",
        "disk.ignored-flush" => "ignored flush",
        "machine.starvation" or "machine.starvation.reads" or "Starve" => "starved task",
        "StopRequested" => "stop",
        "Suspend" => "suspension",
        "Wipe" => "lost disk",
        _ => null,
    };

    [GeneratedRegex("(?<=[a-z])(?=[A-Z])|[.-]")]
    private static partial Regex Boundary();
}
