using System.CommandLine;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;

namespace SimGraph.Server;

/// <summary>Removes a node from a cluster.</summary>
internal sealed class MemberRemoveCommand : Command
{
    private readonly Option<int> _id = new("--id") { Description = "Number of the member.", Required = true };
    private readonly ForceOption _force = new();

    public MemberRemoveCommand()
        : base("remove", "Remove a member, running or not, leader or not. Its process can be stopped when the command has ended.")
    {
        Options.Add(_id);
        Options.Add(_force);
        new MemberConnection("1m").AddTo(this, RunAsync);
    }

    private async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken)
    {
        NodeId node = NodeArguments.ReadId(parsed, _id);
        Membership members = (await administrator.DescribeAsync(cancellationToken)).Membership;

        // The cluster would report success, but the operator may have mistyped the number.
        if (!members.Contains(node))
        {
            throw new RequestRefusedException($"node {node} is not a member; there are {members}");
        }

        await administrator.RemoveAsync(node, parsed.GetValue(_force), cancellationToken);
        Console.WriteLine($"node {node} is removed");
    }
}
