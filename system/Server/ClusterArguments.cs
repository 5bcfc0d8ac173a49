using System.Collections.Immutable;
using System.CommandLine;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>The command-line options with which import and export reach the cluster.</summary>
internal sealed class ClusterArguments
{
    private readonly Option<string[]> _from;
    private readonly Option<string> _cluster = new("--cluster")
    {
        Description = "Name of the cluster.",
        DefaultValueFactory = _ => "simgraph",
    };

    private readonly TlsArguments _tls = new();
    private readonly TokenArgument _token = new();

    /// <param name="option">The name of the option that lists the members.</param>
    public ClusterArguments(string option) => _from = new Option<string[]>(option)
    {
        Description = "A member as HOST:PORT. Repeat it to name alternatives. Any member will do: it redirects to the leader.",
        Required = true,
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_from);
        command.Options.Add(_cluster);
        _tls.AddTo(command);
        _token.AddTo(command);
    }

    public ImmutableArray<NetworkAddress> Addresses(ParseResult parsed) => [.. parsed.GetValue(_from)!.Select(NetworkAddress.Parse)];

    public string Cluster(ParseResult parsed) => parsed.GetValue(_cluster)!;

    /// <summary>Creates a platform that can reach the cluster, with a local folder as its disk.</summary>
    public async Task<IPlatform> OpenAsync(
        ParseResult parsed, string folder, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        INetwork network = await TlsArguments.OpenAsync(_tls.Read(parsed), logging, cancellationToken);
        return _token.PresentOn(new ProductionPlatform("transfer", network, new FileSystemDisk(folder), logging), parsed);
    }
}
