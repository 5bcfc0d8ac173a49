using System.CommandLine;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;

namespace SimGraph.Server;

/// <summary>Gives a learner a vote.</summary>
internal sealed class MemberPromoteCommand : Command
{
    private readonly Option<int> _id = new("--id") { Description = "Number of the learner.", Required = true };

    public MemberPromoteCommand()
        : base("promote", "Give a learner a vote, as soon as it has caught up.")
    {
        Options.Add(_id);
        new MemberConnection("10m").AddTo(this, RunAsync);
    }

    private async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken)
    {
        NodeId node = NodeArguments.ReadId(parsed, _id);
        await administrator.PromoteAsync(node, cancellationToken);
        Console.WriteLine($"node {node} is a voter");
    }
}
