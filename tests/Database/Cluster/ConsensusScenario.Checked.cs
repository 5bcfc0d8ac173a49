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

    private bool WorkChecked(CoreNode node, ProtocolChecker checker)
    {
        void Send(CoreNode sender)
        {
            foreach (ConsensusMessage message in NodeDriver.MessagesOf(sender))
            {
                checker.OnSend(sender, message);
                Print($"  {Show(message)}");
                _transit.Add((message, _options[sender.Id.Value].Incarnation));
            }
        }

        bool hasWork = node.Core!.HasReady;
        checker.OnStep(node);
        while (node.Stage != 0 || node.Core.HasReady)
        {
            node.Work(checker, Send);
        }

        return hasWork;
    }
}
