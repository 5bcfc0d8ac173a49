using System.CommandLine;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>Replaces a member that has lost its data.</summary>
internal sealed class MemberReplaceCommand : Command
{
    private readonly Option<int> _id = new("--id") { Description = "Number of the member.", Required = true };
    private readonly Option<string?> _address = new("--address")
    {
        Description = "Where it is reached now, as HOST:PORT, if that has changed.",
    };

    private readonly Option<byte?> _priority = new("--priority") { Description = "Its new priority, if it changes; 0 to 255." };
    private readonly ForceOption _force = new();

    public MemberReplaceCommand()
        : base(
            "replace",
            "Replace a member that has lost its data and now runs with an empty folder: remove it, add it as a learner, "
            + "and give it a vote when it has caught up. After an interruption, run the same command again.")
    {
        Options.Add(_id);
        Options.Add(_address);
        Options.Add(_priority);
        Options.Add(_force);
        new MemberConnection("10m").AddTo(this, RunAsync);
    }

    private async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken)
    {
        NodeId node = NodeArguments.ReadId(parsed, _id);
        NetworkAddress? address = parsed.GetValue(_address) is { } given ? NodeArguments.ReadAddress("--address", given) : null;
        byte? priority = parsed.GetValue(_priority);
        Member? former = (await administrator.DescribeAsync(cancellationToken)).Membership.Find(node);
        try
        {
            await administrator.ReplaceAsync(node, address, priority, parsed.GetValue(_force), cancellationToken);
        }
        catch (Exception exception) when (former is not null && exception is (TimeoutException or OperationCanceledException))
        {
            // The node may already have been removed, in which case the cluster no longer knows its address.
            string place = $"--address {address?.ToString() ?? former.Address} --priority {priority ?? former.Priority}";
            await Console.Error.WriteLineAsync($"to continue, give the same command again, with {place}", CancellationToken.None);
            throw;
        }

        Console.WriteLine($"node {node} is a voter");
    }
}
