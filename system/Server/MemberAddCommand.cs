using System.CommandLine;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>Adds a node to a cluster.</summary>
internal sealed class MemberAddCommand : Command
{
    private readonly Option<int> _id = new("--id") { Description = "Number of the new node; no member may have it yet.", Required = true };
    private readonly Option<string> _address = new("--address")
    {
        Description = "Where members and clients reach it, as HOST:PORT.",
        Required = true,
    };

    private readonly Option<byte> _priority = new("--priority")
    {
        Description = "Election priority, 0 to 255. Among voters with equal logs, the highest priority is preferred as leader.",
    };

    private readonly Option<bool> _promote = new("--promote") { Description = "Give it a vote as soon as it has caught up." };

    public MemberAddCommand()
        : base("add", "Add a node, as a learner: it gets the log and has no vote.")
    {
        Options.Add(_id);
        Options.Add(_address);
        Options.Add(_priority);
        Options.Add(_promote);
        new MemberConnection("10m").AddTo(this, RunAsync);
    }

    private async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken)
    {
        NodeId node = NodeArguments.ReadId(parsed, _id);
        NetworkAddress address = NodeArguments.ReadAddress("--address", parsed.GetValue(_address)!);
        ClusterDescription added = await administrator.AddLearnerAsync(node, address, parsed.GetValue(_priority), cancellationToken);

        // Adding an existing member changes nothing, not even its address.
        if (added.Membership.Find(node) is { } member && member.Address != address.ToString())
        {
            throw new RequestRefusedException($"node {node} is a member already, at {member.Address}");
        }

        if (!parsed.GetValue(_promote))
        {
            Console.WriteLine(added.Membership.IsVoter(node) ? $"node {node} is a voter already" : $"node {node} is a learner");
            return;
        }

        await administrator.PromoteAsync(node, cancellationToken);
        Console.WriteLine($"node {node} is a voter");
    }
}
