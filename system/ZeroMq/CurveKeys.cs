using System.Collections.Immutable;
using System.Security.Cryptography;
using NaCl;

namespace SimGraph.ZeroMq;

/// <summary>The secret key of this process and the public keys of the peers that it trusts. Immutable.</summary>
public sealed class CurveKeys
{
    /// <summary>The length of a secret or public key.</summary>
    public const int KeyBytes = 32;

    /// <summary>The largest number of trusted keys. A handshake tries each of them.</summary>
    public const int PeersMax = 256;

    private readonly ImmutableArray<byte[]> _asClient;

    /// <param name="secretKey">The Curve25519 key of this process.</param>
    /// <param name="peerKeys">For sockets that bind, the allowed clients. For sockets that connect, the one key of the server.</param>
    /// <exception cref="ArgumentException">A key is invalid, or there are no peers or too many.</exception>
    public CurveKeys(byte[] secretKey, IReadOnlyCollection<byte[]> peerKeys)
    {
        ArgumentNullException.ThrowIfNull(secretKey);
        ArgumentNullException.ThrowIfNull(peerKeys);
        if (secretKey.Length != KeyBytes || !peerKeys.All(static key => IsPublicKey(key)))
        {
            throw new ArgumentException($"CURVE keys: a key does not have {KeyBytes} bytes, or is not a valid Curve25519 key");
        }

        if (peerKeys.Count is < 1 or > PeersMax)
        {
            throw new ArgumentException($"CURVE keys: there are {peerKeys.Count} peer keys; there must be 1 to {PeersMax}");
        }

        byte[] own = PublicKeyOf(secretKey);
        AsServer = [.. peerKeys.Select(peer => Derive(secretKey, peer, [.. own, .. peer]))];
        _asClient = [.. peerKeys.Select(peer => Derive(secretKey, peer, [.. peer, .. own]))];
    }

    /// <summary>
    /// For each allowed client, the secret key that this process uses as its CURVE server. Only this process and that client can derive the
    /// key pair, so a client that addresses its HELLO to the pair proves its identity.
    /// </summary>
    internal ImmutableArray<byte[]> AsServer { get; }

    /// <summary>The public key that the server uses for this client; see <see cref="AsServer"/>.</summary>
    internal byte[] DeriveServerKey() => _asClient is [var secret]
        ? PublicKeyOf(secret)
        : throw new InvalidOperationException("a socket that connects needs exactly one trusted key, that of the server");

    /// <summary>False for a point of small order: every secret key gives the same shared secret with it, so it proves nothing.</summary>
    internal static bool IsPublicKey(ReadOnlySpan<byte> key) =>
        key.Length == KeyBytes && Curve25519.ScalarMultiplication(new byte[KeyBytes], key.ToArray()).AsSpan().ContainsAnyExcept((byte)0);

    internal static byte[] PublicKeyOf(byte[] secretKey) => Curve25519.ScalarMultiplicationBase(secretKey);

    private static byte[] Derive(byte[] secretKey, byte[] peerKey, byte[] serverAndClient) => HKDF.DeriveKey(
        HashAlgorithmName.SHA256, Curve25519.ScalarMultiplication(secretKey, peerKey), KeyBytes,
        salt: "SimGraph CURVE 1"u8.ToArray(), info: serverAndClient);
}
