using System.CommandLine;
using SimGraph.Replication.Client;

namespace SimGraph.Server;

/// <summary>Founds a cluster.</summary>
internal sealed class InitCommand : Command
{
    public InitCommand()
        : base(
            "init",
            "Create a new cluster of the nodes in --member, a majority of which must run on empty folders. Run it once, and never from a "
            + "start script. It changes nothing on a node that belongs to a cluster, or that knows of one.") =>
        new MemberConnection("1m").AddTo(this, RunAsync);

    private static async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken) =>
        Console.WriteLine($"the cluster exists, with the {(await administrator.FoundAsync(cancellationToken)).Membership}");
}
