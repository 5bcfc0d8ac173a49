using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Soak.Rendering;

/// <summary>Says in plain words which faults a campaign has injected.</summary>
internal static class FaultText
{
    /// <summary>Returns a line for each family, such as <c>disk 734: write error, full disk</c>, with as many kinds as fit.</summary>
    public static string[] Lines(IReadOnlyDictionary<string, FaultCount> faults, int width)
    {
        KeyValuePair<string, long>[] totals = [.. faults.Select(static kind => KeyValuePair.Create(kind.Key, kind.Value.Total))];
        return [.. FaultFamilies.Sum(totals).Select(family => LineOf(family.Key, Quantity.ShortCount(family.Value)))];

        string LineOf(string family, string count) => family switch
        {
            "chance-point" => $"code {count}: the program is made to take a rare but legal path",
            "lasting" => $"outage {count}: some machines stay faulty while the others must work",
            "consensus" => WithKinds($"nodes and network {count}", KindsOf(family, faults), width),
            _ => WithKinds($"{FaultNouns.Words(family)} {count}", KindsOf(family, faults), width),
        };
    }

    private static string[] KindsOf(string family, IReadOnlyDictionary<string, FaultCount> faults) =>
    [
        .. faults.Where(kind => kind.Value.Total > 0 && kind.Key != family && FaultFamilies.Of(kind.Key) == family)
            .OrderByDescending(static kind => kind.Value.Runs).Select(kind => NounOf(kind.Key, family)).Distinct(),
    ];

    private static string NounOf(string kind, string family)
    {
        bool repeatsFamily = !FaultNouns.IsKnown(kind) && kind.StartsWith($"{family}.", StringComparison.Ordinal);
        return repeatsFamily ? FaultNouns.Words(kind[(family.Length + 1)..]) : FaultNouns.Of(kind);
    }

    private static string WithKinds(string total, string[] kinds, int width) =>
        kinds is [] ? total : $"{total}: {WrappedList.Lines(kinds, width - $"{total}: ".Length, linesMax: 1).Single()}";
}
