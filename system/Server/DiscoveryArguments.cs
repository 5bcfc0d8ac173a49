using System.Collections.Immutable;
using System.CommandLine;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>The command-line options that enable discovery.</summary>
internal sealed class DiscoveryArguments
{
    private static readonly string[] AnyHost = ["*", "0.0.0.0", "::", "[::]"];

    private readonly Option<string?> _listen = new("--discovery-listen")
    {
        Description = "Address on which this node answers discovery requests, with a port of its own; turns discovery on. For a wildcard "
            + "such as 0.0.0.0, the host of this node's own address is announced.",
    };

    private readonly Option<string[]> _seeds = new("--seed")
    {
        Description = "The --discovery-listen of another node, as HOST:PORT. Repeat it for each seed. One that answers is enough, and "
            + "every node "
            + "can have the same list.",
    };

    private readonly Option<string[]> _names = new("--discover-dns")
    {
        Description = "A DNS name and a port, as NAME:PORT: every address of the name is a seed. It is resolved again each time.",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_listen);
        command.Options.Add(_seeds);
        command.Options.Add(_names);
    }

    /// <summary>Reads the options; returns null if discovery is disabled.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="own">The host name by which other nodes reach this one; null if unknown.</param>
    /// <exception cref="FormatException">Seeds are given without a listen address, or an address is invalid.</exception>
    public NodeDiscoveryOptions? Read(ParseResult parsed, string? own)
    {
        ImmutableArray<NetworkAddress> seeds = ReadAll("--seed", parsed.GetValue(_seeds));
        ImmutableArray<NetworkAddress> names = ReadAll("--discover-dns", parsed.GetValue(_names));
        if (parsed.GetValue(_listen) is not { } given)
        {
            return seeds.IsEmpty && names.IsEmpty
                ? null
                : throw new FormatException("--seed and --discover-dns need --discovery-listen HOST:PORT, where this node answers others");
        }

        NetworkAddress listen = NetworkAddress.Parse(given);
        return new NodeDiscoveryOptions
        {
            ListenAddress = listen,
            AdvertisedHost = AnyHost.Contains(listen.Host) ? own : null,
            Seeds = seeds,
            SeedNames = names,
        };
    }

    private static ImmutableArray<NetworkAddress> ReadAll(string option, string[]? given)
    {
        ImmutableArray<NetworkAddress>.Builder addresses = ImmutableArray.CreateBuilder<NetworkAddress>();
        foreach (string text in given ?? [])
        {
            NetworkAddress address = NetworkAddress.Parse(text);
            addresses.Add(address.Port > 0 ? address : throw new FormatException($"{option} {text}: no node can be reached at port 0"));
        }

        return addresses.ToImmutable();
    }
}
