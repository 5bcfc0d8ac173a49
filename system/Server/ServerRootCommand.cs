using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server.Configuration;
using SimGraph.Server.Http;

namespace SimGraph.Server;

/// <summary>The command line of the server.</summary>
internal sealed class ServerRootCommand
{
    private readonly Option<int> _id = new("--id") { Description = "Number of this node, from 1.", Required = true };
    private readonly Option<string> _data = new("--data")
    {
        Description = "Folder of this node's files; created if missing.",
        Required = true,
    };

    private readonly Option<string?> _listen = new("--listen")
    {
        Description = "Address to listen on, if it differs from this node's member address.",
    };

    private readonly Option<string[]> _members = new("--member")
    {
        Description = "A voter of a new cluster as ID=HOST:PORT, this node included. Repeat it for each voter, the same on every node. "
            + "With "
            + "discovery, ID alone is enough. The command 'init' then creates the cluster. Leave it out for a node that is to be added.",
    };

    private readonly Option<string?> _advertise = new("--advertise")
    {
        Description = "Address at which other nodes reach this one, if its --member does not say so: it is not a member yet, or has moved."
            + " With discovery the others find it there.",
    };

    private readonly Option<double?> _leaseDriftBound = new("--lease-drift-bound")
    {
        Description = "Largest difference in speed between the clocks of two machines, such as 0.01; allows lease reads. The same on "
            + "every node.",
    };

    private readonly Option<ulong> _acceptCutLog = new("--accept-cut-log")
    {
        HelpName = "term",
        Description = "Vote as usual, although the node warns that it may have lost its last entries of this term. Use it only if a voter "
            + "is gone for good, or if a sole voter names it when it refuses to start: acknowledged writes may be lost.",
    };

    private readonly Option<string[]> _dial = new("--dial")
    {
        Description = "Address at which this node reaches another one, as ID=HOST:PORT, if its member address does not work from here. "
            + "Clients still receive the member address.",
    };

    private readonly Option<string> _cluster = new("--cluster")
    {
        Description = "Name of the cluster.",
        DefaultValueFactory = _ => "simgraph",
    };

    private readonly Option<int> _heartbeatMs = new("--heartbeat-ms")
    {
        Description = "Interval between the heartbeats of a leader, in milliseconds.",
        DefaultValueFactory = _ => 1000,
    };

    private readonly Option<int> _electionTimeoutMs = new("--election-timeout-ms")
    {
        Description = "Time without a heartbeat after which a follower starts an election, in milliseconds.",
        DefaultValueFactory = _ => 5000,
    };

    private readonly Option<int> _flushEntries = new("--flush-entries")
    {
        Description = "Log entries between two flushes of the state. With fewer, a restart is faster, but a lagging member needs a "
            + "snapshot sooner.",
        DefaultValueFactory = _ => 10_000,
    };

    private readonly DiscoveryArguments _discovery = new();
    private readonly FanoutArguments _fanout = new();
    private readonly HttpArguments _http = new();
    private readonly TlsArguments _tls = new();
    private readonly ProcessArguments _process;

    public ServerRootCommand(ServerConfiguration configuration)
    {
        Root = new RootCommand(
            "A node of a SimGraph cluster.") { _id, _data, _listen, _members, _advertise, _dial, _cluster, _heartbeatMs,
            _electionTimeoutMs, _leaseDriftBound, _flushEntries, _acceptCutLog };
        _discovery.AddTo(Root);
        _fanout.AddTo(Root);
        _http.AddTo(Root);
        _tls.AddTo(Root);
        _process = new ProcessArguments(configuration);
        _process.AddTo(Root);
        Root.SetAction(RunAsync);
        Root.Subcommands.Add(new InitCommand());
        Root.Subcommands.Add(new MemberCommand());
        Root.Subcommands.Add(new ReadReplicaCommand(configuration));
        Root.Subcommands.Add(new ImportCommand());
        Root.Subcommands.Add(new ExportCommand());
        Root.Subcommands.Add(new BackupCommand());
        Root.Subcommands.Add(new RestoreCommand());
        Root.Subcommands.Add(new VerifyBackupCommand());
        Root.Subcommands.Add(new VerifyAuditCommand());
        Root.Subcommands.Add(new GenerateKeyCommand());
        HelpWithExamples.AddTo(Root);
    }

    public RootCommand Root { get; }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        ReplicaOptions options;
        Publishing? publishing;
        HttpFrontOptions? http;
        TlsOptions? tls;
        ProcessOptions process;
        try
        {
            options = MemoryShares.OfProcess().Fit(Read(parsed));
            options.Validate();
            http = _http.Read(parsed);
            tls = _tls.Read(parsed);
            publishing = _fanout.Read(parsed, options, isProtected: tls is not null || http?.TokensPath is not null);
            process = _process.Read(parsed);
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            return await _process.RefuseAsync(exception);
        }

        var host = new ServerHost(options, publishing, http, tls, process, parsed.GetValue(_data)!);
        return await host.RunAsync(cancellationToken);
    }

    private ReplicaOptions Read(ParseResult parsed)
    {
        NodeId self = NodeArguments.ReadId(parsed.GetValue(_id).ToString(CultureInfo.InvariantCulture), "--id");
        ILookup<bool, string> members = (parsed.GetValue(_members) ?? [])
            .ToLookup(static text => text.Contains('=', StringComparison.Ordinal));
        ImmutableSortedDictionary<NodeId, NetworkAddress> located = NodeArguments.ReadAddresses("--member", [.. members[true]]);
        ImmutableSortedSet<NodeId> numbered = [.. members[false].Select(static text => NodeArguments.ReadId(text, "--member"))];
        NetworkAddress? listen = parsed.GetValue(_listen) is { } listening ? NetworkAddress.Parse(listening) : null;
        NetworkAddress? advertised = parsed.GetValue(_advertise) is { } given ? NetworkAddress.Parse(given) : null;

        // For a voter without an address, the listen address is the best available guess.
        advertised ??= numbered.Contains(self) ? listen : null;
        string? host = advertised?.Host ?? (located.TryGetValue(self, out NetworkAddress own) ? own.Host : null);
        NodeDiscoveryOptions? discovery = _discovery.Read(parsed, host);
        if (discovery is null && !numbered.IsEmpty)
        {
            throw new FormatException(
                $"--member {numbered[0].Value}: not of the form ID=HOST:PORT; to have its address found, give --discovery-listen and "
                    + "--seed");
        }

        if (numbered.Contains(self) && advertised is null)
        {
            throw new FormatException(
                $"--member {self.Value}: this node is to be discovered, but does not know its own address; give --listen or --advertise "
                    + "HOST:PORT");
        }

        return new ReplicaOptions
        {
            Self = self,
            Members = located,
            VotersToFind = numbered,
            Discovery = discovery,
            DialAddresses = NodeArguments.ReadAddresses("--dial", parsed.GetValue(_dial)),
            ListenAddress = listen,
            AdvertisedAddress = advertised,
            LeaseDriftBound = parsed.GetValue(_leaseDriftBound),
            AcceptedCutTerm = parsed.GetValue(_acceptCutLog),
            FlushEntries = parsed.GetValue(_flushEntries),
            ClusterId = parsed.GetValue(_cluster)!,
            HeartbeatInterval = TimeSpan.FromMilliseconds(parsed.GetValue(_heartbeatMs)),
            ElectionTimeout = TimeSpan.FromMilliseconds(parsed.GetValue(_electionTimeoutMs)),
        };
    }
}
