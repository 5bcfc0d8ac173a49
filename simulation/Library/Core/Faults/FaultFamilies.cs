// A planned fault is counted under the name of its step, such as `script.Partition` or `partition`, and again under the name of its effect,
// such as `network.partition.two-way`. A family counts only the effects.

namespace SimGraph.Simulation.Faults;

/// <summary>Groups the kinds of faults that a run counts, so that each fault counts once.</summary>
internal static class FaultFamilies
{
    /// <summary>Returns null for a kind whose faults are also counted under another name.</summary>
    public static string? Of(string kind) => (kind.IndexOf('.', StringComparison.Ordinal) is >= 0 and int dot ? kind[..dot] : kind) switch
    {
        "script" or "maneuver" or "triggered" or "kill-after-stop" => null,
        "network" or "names" or "messages" => "network",
        "machine" or "crash" or "power-loss" or "power-loss-of-all" or "storage-outage" or "stop" or "wipe" or "pause" or "start-twice"
            or "upgrade" => "machine",
        string step when step == kind && IsStep(step) => null,
        string other => other,
    };

    /// <summary>Returns the total of each family, the largest first.</summary>
    public static IEnumerable<KeyValuePair<string, long>> Sum(IEnumerable<KeyValuePair<string, long>> kinds) => kinds
        .Where(static kind => kind.Value > 0 && Of(kind.Key) is not null)
        .AggregateBy(static kind => Of(kind.Key)!, 0L, static (sum, kind) => sum + kind.Value, StringComparer.Ordinal)
        .OrderByDescending(static family => family.Value).ThenBy(static family => family.Key, StringComparer.Ordinal);

    private static bool IsStep(string name) =>
        Enum.TryParse(name.Replace("-", string.Empty, StringComparison.Ordinal), ignoreCase: true, out MachineFaultKind _);
}
