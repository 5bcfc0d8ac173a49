// The first bytes of a CURVE connection, as ZeroMQ's RFC 23 (greeting, frames) and RFC 26 (HELLO, WELCOME, INITIATE) define them.

using System.Buffers.Binary;
using System.Collections.Immutable;
using NaCl;
using SimGraph.Runtime.Network;

namespace SimGraph.ZeroMq;

/// <summary>The handshake of one client whose key is allowed. Every refusal is a <see cref="NetworkException"/>.</summary>
internal sealed class CurveHandshake
{
    private const int GreetingBytes = 64;
    private const int VersionOffset = 10;
    private const int MechanismOffset = 12;
    private const int MechanismBytes = 20;
    private const byte ShortCommand = 0x04;
    private const byte LongCommand = 0x06;
    private const int HelloBytes = 200;
    private const int WelcomeBytes = 168;
    private const int InitiateBytesMax = 4096;

    // Positions in a frame, whose header has two bytes.
    private static readonly Range HelloKey = 82..114;
    private static readonly Range HelloNonce = 114..122;
    private static readonly Range HelloBox = 122..;
    private static readonly Range WelcomeNonce = 10..26;
    private static readonly Range WelcomeBox = 26..;

    private readonly IConnection _client;
    private readonly byte[] _hello;
    private readonly byte[] _outerKey;

    private CurveHandshake(IConnection client, byte[] hello, byte[] outerKey)
    {
        _client = client;
        _hello = hello;
        _outerKey = outerKey;
    }

    /// <summary>Exchanges greetings, and refuses a peer that does not offer version 3 or later with CURVE.</summary>
    public static async Task GreetAsync(IConnection peer, bool asServer, CancellationToken cancellationToken)
    {
        byte[] own = [0xFF, .. new byte[8], 0x7F, 3, 0, .. "CURVE"u8, .. new byte[15], asServer ? (byte)1 : (byte)0, .. new byte[31]];
        await peer.WriteAsync(own, cancellationToken);

        // The greeting of an older version is shorter, so the version is checked before the rest is awaited.
        byte[] start = await ReadAsync(peer, VersionOffset + 1, cancellationToken);
        Require(start[0] == 0xFF && (start[VersionOffset - 1] & 1) == 1 && start[VersionOffset] >= 3, "the peer does not use ZMTP 3");
        byte[] greeting = [.. start, .. await ReadAsync(peer, GreetingBytes - start.Length, cancellationToken)];
        Require(
            greeting.AsSpan(MechanismOffset, MechanismBytes).SequenceEqual(own.AsSpan(MechanismOffset, MechanismBytes)),
            "the peer does not use CURVE");
    }

    /// <summary>Reads the client's HELLO, and refuses it unless it is encrypted for one of the server's keys.</summary>
    public static async Task<CurveHandshake> BeginAsync(
        IConnection client, ImmutableArray<byte[]> serverKeys, CancellationToken cancellationToken)
    {
        await GreetAsync(client, asServer: true, cancellationToken);
        byte[] hello = await ReadCommandAsync(client, HelloBytes, cancellationToken);
        Require(CurveKeys.IsPublicKey(hello.AsSpan(HelloKey)), "the client's transient key is invalid");
        byte[]? key = serverKeys.FirstOrDefault(key => TryOpen(hello.AsSpan(HelloBox), NonceOf(hello), key, hello[HelloKey]) is not null);
        Require(key is not null, "the client's key is not allowed");
        return new CurveHandshake(client, hello, key!);
    }

    /// <summary>
    /// Lets NetMQ complete the handshake. A NetMQ socket has one key for all clients, so HELLO and WELCOME, the two commands that depend on
    /// that key, are re-encrypted in transit. The session keys are known only to NetMQ and the client.
    /// </summary>
    /// <param name="socket">The connection to the NetMQ socket.</param>
    /// <param name="innerKey">The secret key of that socket.</param>
    /// <param name="cancellationToken">Cancels the handshake.</param>
    public async Task CompleteAsync(IConnection socket, byte[] innerKey, CancellationToken cancellationToken)
    {
        await GreetAsync(socket, asServer: false, cancellationToken);
        ChangeKey(_hello.AsSpan(HelloBox), NonceOf(_hello), _outerKey, innerKey);
        await socket.WriteAsync(_hello, cancellationToken);

        byte[] welcome = await ReadCommandAsync(socket, WelcomeBytes, cancellationToken);
        ChangeKey(welcome.AsSpan(WelcomeBox), [.. "WELCOME-"u8, .. welcome[WelcomeNonce]], innerKey, _outerKey);
        await _client.WriteAsync(welcome, cancellationToken);

        byte[] header = await ReadAsync(_client, 1 + sizeof(ulong), cancellationToken);
        ulong length = BinaryPrimitives.ReadUInt64BigEndian(header.AsSpan(1));
        Require(header[0] == LongCommand && length <= InitiateBytesMax, "the client sends no INITIATE");
        byte[] initiate = [.. header, .. await ReadAsync(_client, (int)length, cancellationToken)];
        await socket.WriteAsync(initiate, cancellationToken);

        // The first byte of READY. A replayed HELLO never gets this far.
        await _client.WriteAsync(await ReadAsync(socket, 1, cancellationToken), cancellationToken);
    }

    private static byte[] NonceOf(byte[] hello) => [.. "CurveZMQHELLO---"u8, .. hello[HelloNonce]];

    private static byte[]? TryOpen(ReadOnlySpan<byte> box, byte[] nonce, byte[] secretKey, byte[] publicKey)
    {
        using var cipher = new Curve25519XSalsa20Poly1305(secretKey, publicKey);
        byte[] text = new byte[box.Length - XSalsa20Poly1305.TagLength];
        return cipher.TryDecrypt(text, box, nonce) ? text : null;
    }

    private void ChangeKey(Span<byte> box, byte[] nonce, byte[] from, byte[] to)
    {
        byte[]? text = TryOpen(box, nonce, from, _hello[HelloKey]);
        Require(text is not null, "a command cannot be decrypted");
        using var cipher = new Curve25519XSalsa20Poly1305(to, _hello[HelloKey]);
        cipher.Encrypt(box, text, nonce);
    }

    private static async Task<byte[]> ReadCommandAsync(IConnection peer, int length, CancellationToken cancellationToken)
    {
        byte[] frame = await ReadAsync(peer, 2 + length, cancellationToken);
        Require(frame[0] == ShortCommand && frame[1] == length, "the peer sends an unexpected frame");
        return frame;
    }

    private static async Task<byte[]> ReadAsync(IConnection peer, int length, CancellationToken cancellationToken)
    {
        byte[] bytes = new byte[length];
        for (int filled = 0; filled < length;)
        {
            int read = await peer.ReadAsync(bytes.AsMemory(filled), cancellationToken);
            Require(read > 0, "the peer closed the connection");
            filled += read;
        }

        return bytes;
    }

    private static void Require(bool condition, string reason)
    {
        if (!condition)
        {
            throw new NetworkException(NetworkError.Reset, $"CURVE handshake: {reason}");
        }
    }
}
