using System.CommandLine;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server.Configuration;
using SimGraph.Server.Http;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>Follows a cluster without being a member of it.</summary>
internal sealed class ReadReplicaCommand : Command
{
    private readonly Option<string[]> _from = new("--from")
    {
        Description = "The --publish address of a member, as HOST:PORT. Repeatable. The replica follows one member, and the next "
            + "if that one stops responding.",
        Required = true,
    };

    private readonly Option<string> _data = new("--data")
    {
        Description = "Folder of the replica's own copy of the state; created if missing.",
        Required = true,
    };
    private readonly Option<string?> _name = new("--name")
    {
        Description =
            "Its name, unique among the cluster's read replicas. Default: the machine name and the data folder.",
    };

    private readonly Option<string> _cluster = new("--cluster")
    {
        Description = "Name of the cluster to follow. A member of any other cluster is refused.",
        DefaultValueFactory = _ => "simgraph",
    };

    private readonly CurveArguments _curve = CurveArguments.OfReadReplica();
    private readonly HttpArguments _http = new();
    private readonly TlsArguments _tls = new();
    private readonly ProcessArguments _process;

    public ReadReplicaCommand(ServerConfiguration configuration)
        : base("read-replica", "Keep a copy of a cluster's state that follows what is committed. It has no vote, and logs its progress. "
            + "With --http it answers reads from its copy.")
    {
        Options.Add(_from);
        Options.Add(_data);
        Options.Add(_name);
        Options.Add(_cluster);
        _curve.AddTo(this);
        _http.AddToReadReplica(this);
        _tls.AddTo(this);
        _process = new ProcessArguments(configuration);
        _process.AddTo(this);
        SetAction(RunAsync);
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        string data = parsed.GetValue(_data)!;
        ReadReplicaOptions options;
        CurveKeys? keys;
        HttpFrontOptions? http;
        TlsOptions? tls;
        ProcessOptions process;
        try
        {
            options = new ReadReplicaOptions
            {
                Name = parsed.GetValue(_name) ?? $"{Environment.MachineName}:{Path.GetFullPath(data)}",
                Sources = FanoutArguments.ReadSources("--from", parsed.GetValue(_from)!),
                ClusterId = parsed.GetValue(_cluster)!,
            };
            options = MemoryShares.OfProcess().Fit(options);
            options.Validate();
            keys = _curve.Read(parsed);
            http = _http.Read(parsed);
            tls = _tls.Read(parsed);
            process = _process.Read(parsed);
            if (tls is not null && http is null)
            {
                throw new FormatException("--tls-certificate is for the HTTP clients of a read replica: give --http too");
            }
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            return await _process.RefuseAsync(exception);
        }

        return await new ReadReplicaHost(options, keys, http, tls, process, data).RunAsync(cancellationToken);
    }
}
