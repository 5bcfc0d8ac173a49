using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using static SimGraph.Properties.Consensus.ConsensusText;

namespace SimGraph.Tests.Cluster;

internal sealed partial class ConsensusScenario
{
    /// <summary>Changes the disk of a node before each `restart`.</summary>
    public Action<CoreNode>? DamageDisk { get; init; }

    private void Read(CoreNode node, ulong context) => Print($"requested: {node.RequestRead(context, _checker?.CommittedIndex ?? 0)}");

    private void CheckNodes()
    {
        foreach (CoreNode node in _nodes.Values.Where(static node => node.Core is not null))
        {
            _checker?.OnStep(node);
        }
    }

    private bool WorkChecked(CoreNode node, TurnEnd end)
    {
        bool hasWork = node.Core!.HasReady;
        NodeDriver.Work(node, end, _checker ?? throw new InvalidOperationException("this command needs `nodes N checked`"), message =>
        {
            Print($"  {Show(message)}");
            _transit.Add((message, _options[node.Id.Value].Incarnation));
        });
        return hasWork;
    }
}
