using System.Collections.Immutable;
using System.CommandLine;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>The command-line options for fan-out, which uses three consecutive ports. Only the first is given.</summary>
internal sealed class FanoutArguments
{
    private readonly Option<string?> _publish = new("--publish")
    {
        Description = "Address on which this node publishes committed entries to read replicas (ZeroMQ PUB). The next port receives their "
            + "reports and requests (ROUTER), the one after it forwarded writes (PULL). Protected only by --curve-key. Usually port 9090.",
    };

    private readonly Option<bool?> _writes = new("--publish-writes")
    {
        Description = "Open the third port of --publish, where clients write without a certificate or token. By default it is open only "
            + "on a node without TLS, tokens and CURVE keys. Read replicas do not need it.",
    };

    private readonly Option<bool> _open = new("--open-publish-ports")
    {
        Description = "Publish without --curve-key although this node has TLS or tokens: everyone who reaches the ports of --publish can "
            + "read the whole graph.",
    };

    private readonly CurveArguments _curve = CurveArguments.OfNode();

    public void AddTo(Command command)
    {
        command.Options.Add(_publish);
        command.Options.Add(_writes);
        command.Options.Add(_open);
        _curve.AddTo(command);
    }

    /// <summary>Reads the options; returns null if publishing is disabled.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="node">The node that publishes.</param>
    /// <param name="isProtected">Whether the node has TLS or tokens.</param>
    /// <exception cref="FormatException">The address is invalid or leaves no room for three ports, or the keys are invalid.</exception>
    public Publishing? Read(ParseResult parsed, ReplicaOptions node, bool isProtected)
    {
        CurveKeys? keys = _curve.Read(parsed);
        bool? writes = parsed.GetValue(_writes);
        if (parsed.GetValue(_publish) is not { } given)
        {
            return keys is null && writes is not true
                ? null
                : throw new FormatException("--curve-key and --publish-writes apply to the ports of --publish: give that too");
        }

        NetworkAddress publish = ReadFirst("--publish", given);
        if (isProtected && keys is null && !parsed.GetValue(_open))
        {
            throw new FormatException(
                "--publish would hand the whole graph to anyone, because TLS and tokens do not cover its ports: give --curve-key and "
                    + "--curve-clients, or --open-publish-ports if only read replicas can reach them");
        }

        var options = new PublisherOptions
        {
            PublishAddress = publish,
            ControlAddress = Next(publish, 1),
            ForwardAddress = Next(publish, 2),
            AcceptsForwardedWrites = writes ?? (!isProtected && keys is null),
            Cluster = NodeArguments.OwnCluster(node),
        };
        options.Validate();
        return new Publishing(MemoryShares.OfProcess().Fit(options), keys);
    }

    /// <summary>Parses the --publish addresses of members.</summary>
    /// <exception cref="FormatException">An address is invalid.</exception>
    public static ImmutableArray<FanoutSource> ReadSources(string option, IEnumerable<string> given) =>
        [.. given.Select(text => ReadFirst(option, text)).Select(static publish => new FanoutSource(publish, Next(publish, 1)))];

    private static NetworkAddress ReadFirst(string option, string text)
    {
        NetworkAddress address = NetworkAddress.Parse(text);
        return address.Port is >= 1 and <= 65533
            ? address
            : throw new FormatException($"{option} {text}: the port must be from 1 to 65533, since the two after it are used too");
    }

    private static NetworkAddress Next(NetworkAddress first, int offset) => first with { Port = first.Port + offset };
}
