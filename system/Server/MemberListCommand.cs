using System.CommandLine;
using SimGraph.Replication.Client;

namespace SimGraph.Server;

/// <summary>Prints the members of a cluster.</summary>
internal sealed class MemberListCommand : Command
{
    public MemberListCommand()
        : base("list", "Print the members, one per line. Columns are separated by spaces; an unknown value is a hyphen.") =>
        new MemberConnection("30s").AddTo(this, RunAsync);

    private static async Task RunAsync(ParseResult parsed, ClusterAdministrator administrator, CancellationToken cancellationToken) =>
        Console.Write(MemberListing.Of(await administrator.DescribeAsync(cancellationToken)));
}
