// Members prove to each other that they have a shared secret, by challenge and response in both directions. A bearer token would not do: a
// member dials addresses at which any process may listen, and that process must get neither the secret nor the log.
//
// The first secret makes the proofs, and every secret is accepted, so that the key can be replaced one member at a time.

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Access;

/// <summary>The secret that the members of a cluster with tokens share.</summary>
internal sealed class MemberKey : Credential
{
    public const int NonceBytes = 16;
    public const string Missing = "it has no member key, or another one: give every member --http-tokens, and the same key file";

    private const int SecretLengthMin = 32;
    private readonly ImmutableArray<byte[]> _secrets;
    private readonly bool _isAudited;

    private MemberKey(ImmutableArray<byte[]> secrets, bool isOptional, bool isAudited) =>
        (_secrets, IsOptional, _isAudited) = (secrets, isOptional, isAudited);

    /// <summary>For a node without tokens, which proves nothing and demands nothing.</summary>
    public static MemberKey None { get; } = new([], isOptional: true, isAudited: false);

    /// <summary>True if a process without the key counts as a member too, as an older member needs during an upgrade.</summary>
    public bool IsOptional { get; }

    /// <summary>Reads one secret from each line.</summary>
    /// <exception cref="FormatException">There is no secret, or one is too short.</exception>
    public static MemberKey Parse(string text, string file, bool isOptional)
    {
        string[] lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return lines.Length > 0 && Array.TrueForAll(lines, static line => line.Length >= SecretLengthMin)
            ? new MemberKey([.. lines.Select(Encoding.UTF8.GetBytes)], isOptional, isAudited: false)
            : throw new FormatException($"{file}: a member key is a line of at least {SecretLengthMin} random characters");
    }

    public static byte[] NewNonce(IPlatform platform)
    {
        byte[] nonce = new byte[NonceBytes];
        platform.Random.Get("repl.key-nonce").NextBytes(nonce);
        return nonce;
    }

    /// <summary>The same key, for connections whose changes this member has already written to its own audit log.</summary>
    public MemberKey ForAuditedChanges() => new(_secrets, IsOptional, isAudited: true);

    /// <summary>Returns no bytes if there is no secret.</summary>
    /// <param name="isOfDialler">Keeps one side's proof from serving as the other's.</param>
    /// <param name="exchange">The challenge, followed by the accepting side's nonce.</param>
    public byte[] Prove(bool isOfDialler, byte[] exchange) => _secrets.IsEmpty ? [] : Sign(_secrets[0], isOfDialler, exchange);

    /// <summary>Checks a result of <see cref="Prove"/>.</summary>
    public bool Accepts(bool isOfDialler, byte[] exchange, byte[] proof) =>
        _secrets.Any(secret => CryptographicOperations.FixedTimeEquals(Sign(secret, isOfDialler, exchange), proof));

    internal override async ValueTask<Fallible<IConnection>> ConnectAsync(
        IPlatform platform, NetworkAddress address, CancellationToken cancellationToken)
    {
        if (_secrets.IsEmpty && !_isAudited)
        {
            return await FallibleConnect.TryAsync(platform.Network, address, cancellationToken);
        }

        // An older member closes the connection on a challenge.
        Fallible<IConnection> connected = await base.ConnectAsync(platform, address, cancellationToken);
        return IsOptional && connected.Failure is NetworkException { Error: NetworkError.Reset }
            ? await FallibleConnect.TryAsync(platform.Network, address, cancellationToken)
            : connected;
    }

    private protected override async ValueTask PresentAsync(
        IPlatform platform, IConnection connection, NetworkAddress address, CancellationToken cancellationToken)
    {
        byte[] challenge = [_isAudited ? (byte)1 : (byte)0, .. NewNonce(platform)];
        await new CredentialFrame(FrameKind.KeyChallenge, challenge).SendAsync(connection, cancellationToken);
        byte[] answer = await ReadProofAsync(connection, address, cancellationToken);
        byte[] exchange = [.. challenge, .. answer.AsSpan(0, NonceBytes)];
        if (!IsOptional && !Accepts(isOfDialler: false, exchange, answer[NonceBytes..]))
        {
            throw new HandshakeRefusedException($"{address} is not a member, because {Missing}", isFinal: true);
        }

        await new CredentialFrame(FrameKind.KeyProof, Prove(isOfDialler: true, exchange)).SendAsync(connection, cancellationToken);
    }

    private static byte[] Sign(byte[] secret, bool isOfDialler, byte[] exchange) =>
        HMACSHA256.HashData(secret, (byte[])[isOfDialler ? (byte)1 : (byte)0, .. exchange]);

    private static async Task<byte[]> ReadProofAsync(IConnection connection, NetworkAddress address, CancellationToken cancellationToken)
    {
        var reader = new FrameReader(connection, FrameFormat.HandshakePayloadMax);
        FrameKind kind;
        ReadOnlyMemory<byte> payload;
        while (!reader.TryRead(out kind, out payload))
        {
            if (!reader.EndFill(await reader.BeginFillAsync(cancellationToken)))
            {
                throw reader.Error is OperationCanceledException cancelled ? cancelled : new NetworkException(
                    NetworkError.Reset, $"{address} closed the connection during the handshake; an older member needs --open-node-port");
            }
        }

        return kind == FrameKind.KeyProof && payload.Length >= NonceBytes
            ? payload.ToArray()
            : throw new ProtocolException($"{address} answered a challenge with a frame of kind {(byte)kind}");
    }
}
