using System.Globalization;
using SimGraph.Properties.Consensus;
using static SimGraph.Properties.Consensus.ConsensusText;

namespace SimGraph.Tests.Cluster;

internal sealed partial class ConsensusScenario
{
    private void Status()
    {
        foreach (CoreNode node in _nodes.Values)
        {
            Print(node.Core is not { } core
                ? $"{node.Id} down"
                : $"{node.Id} {core.Role} term {core.Term} leader {core.Leader?.ToString() ?? "-"} commit {core.CommitIndex} last "
                    + $"{Show(core.Last)}");
        }
    }

    private void Logs()
    {
        foreach (CoreNode node in _nodes.Values)
        {
            Print($"{node.Id} behind {node.CompactedTo}: "
                + $"{string.Join(' ', node.Handed.Select(e => e.Term.ToString(CultureInfo.InvariantCulture)))}");
        }
    }

    private static string? Text(string[] words, string name)
    {
        string? word = Array.Find(words, w => w.StartsWith(name + "=", StringComparison.Ordinal));
        return word?[(name.Length + 1)..];
    }

    private static int Argument(string[] words, string name, int otherwise) =>
        Text(words, name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : otherwise;
}
