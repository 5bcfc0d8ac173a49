using System.CommandLine;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>The two options that enable CURVE between a publishing node and its read replicas.</summary>
internal sealed class CurveArguments
{
    private readonly Option<string?> _key;
    private readonly Option<string?> _peers;
    private readonly int _peersMax;

    private CurveArguments(string keyDescription, Option<string?> peers, int peersMax)
    {
        _key = new Option<string?>("--curve-key") { Description = keyDescription };
        _peers = peers;
        _peersMax = peersMax;
    }

    public static CurveArguments OfNode() => new(
        "File with the secret key for --publish, from generate-key; the same on every node. Encrypts the ports of --publish (CURVE).",
        new("--curve-clients") { Description = "File with the public keys that may connect to the ports of --publish, one per line." },
        CurveKeys.PeersMax);

    public static CurveArguments OfReadReplica() => new(
        "File with this replica's secret key, from generate-key. Its public key must be in the nodes' --curve-clients.",
        new("--curve-server") { Description = "File with the public key that belongs to the nodes' --curve-key." },
        peersMax: 1);

    public void AddTo(Command command)
    {
        command.Options.Add(_key);
        command.Options.Add(_peers);
    }

    /// <summary>Reads the key files; null if neither option is given.</summary>
    /// <exception cref="FormatException">Only one option is given, or a file is invalid.</exception>
    public CurveKeys? Read(ParseResult parsed) => (parsed.GetValue(_key), parsed.GetValue(_peers)) switch
    {
        (null, null) => null,
        ({ } key, { } peers) => new CurveKeys(CurveKeyFile.ReadSecret(key), CurveKeyFile.ReadPublic(peers, _peersMax)),
        _ => throw new FormatException($"{_key.Name} and {_peers.Name} go together: give both, or neither"),
    };
}
