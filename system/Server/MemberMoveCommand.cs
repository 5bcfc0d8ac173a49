using System.CommandLine;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>Corrects the address of a member.</summary>
internal sealed class MemberMoveCommand : Command
{
    private readonly Option<int> _id = new("--id") { Description = "Number of the member.", Required = true };
    private readonly Option<string> _address = new("--address")
    {
        Description = "Where members and clients reach it now, as HOST:PORT.",
        Required = true,
    };

    private readonly ForceOption _force = new();

    public MemberMoveCommand()
        : base("move", "Correct the stored address of a member that has moved. It keeps its data and its vote.")
    {
        Options.Add(_id);
        Options.Add(_address);
        Options.Add(_force);
        new MemberConnection("1m").AddTo(this, RunAsync);
    }

    private async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken)
    {
        NodeId node = NodeArguments.ReadId(parsed, _id);
        NetworkAddress address = NodeArguments.ReadAddress("--address", parsed.GetValue(_address)!);
        await administrator.MoveAsync(node, address, parsed.GetValue(_force), cancellationToken);
        Console.WriteLine($"node {node} is at {address}");
    }
}
