using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>Parses node ids, addresses and durations from the command line.</summary>
internal static class NodeArguments
{
    /// <summary>Parses node addresses of the form ID=HOST:PORT.</summary>
    /// <exception cref="FormatException">An entry is malformed, or a node is given twice.</exception>
    public static ImmutableSortedDictionary<NodeId, NetworkAddress> ReadAddresses(string option, string[]? given)
    {
        ImmutableSortedDictionary<NodeId, NetworkAddress>.Builder addresses =
            ImmutableSortedDictionary.CreateBuilder<NodeId, NetworkAddress>();
        foreach (string text in given ?? [])
        {
            int equals = text.IndexOf('=', StringComparison.Ordinal);
            if (equals <= 0)
            {
                throw new FormatException($"{option} {text}: not of the form ID=HOST:PORT");
            }

            NodeId node = ReadId(text[..equals], $"{option} {text}");
            if (!addresses.TryAdd(node, NetworkAddress.Parse(text[(equals + 1)..])))
            {
                throw new FormatException($"{option} {text}: node {node.Value} is given twice");
            }
        }

        return addresses.ToImmutable();
    }

    /// <summary>The client options with which a node reaches its own cluster.</summary>
    public static ClientOptions OwnCluster(ReplicaOptions node)
    {
        NetworkAddress own = node.AdvertisedAddress ?? node.Members[node.Self];
        return new ClientOptions
        {
            Addresses = [.. node.Members.Values.Append(own).Distinct()],
            Seeds = node.Discovery is { Seeds.IsEmpty: false } discovery ? new StaticSeedSource(discovery.Seeds) : null,
            ClusterId = node.ClusterId,
        };
    }

    /// <summary>Reads a node id from an integer option.</summary>
    /// <exception cref="FormatException">The id is less than 1.</exception>
    public static NodeId ReadId(ParseResult parsed, Option<int> option) =>
        ReadId(parsed.GetValue(option).ToString(CultureInfo.InvariantCulture), option.Name);

    /// <summary>Parses the address of a node.</summary>
    /// <exception cref="FormatException">The address is invalid or has port 0.</exception>
    public static NetworkAddress ReadAddress(string option, string text)
    {
        NetworkAddress address = NetworkAddress.Parse(text);
        return address.Port > 0 ? address : throw new FormatException($"{option} {text}: no node can be reached at port 0");
    }

    /// <summary>Parses a duration such as 30s, 10m or 1h.</summary>
    /// <exception cref="FormatException">The duration is malformed or zero.</exception>
    public static TimeSpan ReadDuration(string option, string text)
    {
        TimeSpan unit = text.Length == 0 ? TimeSpan.Zero : text[^1] switch
        {
            's' => TimeSpan.FromSeconds(1),
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            _ => TimeSpan.Zero,
        };
        ushort count = 0;
        bool isNumber = text.Length > 0 && ushort.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out count);
        return isNumber && unit * count > TimeSpan.Zero
            ? unit * count
            : throw new FormatException($"{option} {text}: not a duration such as 30s, 10m or 1h");
    }

    public static NodeId ReadId(string text, string where) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int id) && id >= 1
            ? new NodeId(id)
            : throw new FormatException($"{where}: '{text}' is not a node number; nodes are numbered from 1");
}
