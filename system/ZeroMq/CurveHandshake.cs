// The first bytes of a CURVE connection, as ZeroMQ's RFC 26 (HELLO, WELCOME, INITIATE) defines them.

using System.Buffers.Binary;
using System.Collections.Immutable;
using NaCl;
using SimGraph.Runtime.Network;

namespace SimGraph.ZeroMq;

/// <summary>The handshake of one client whose key is allowed. Every refusal is a <see cref="NetworkException"/>.</summary>
internal sealed class CurveHandshake
{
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

    /// <summary>Reads the client's HELLO, and refuses it unless it is encrypted for one of the server's keys.</summary>
    public static async Task<CurveHandshake> BeginAsync(
        IConnection client, ImmutableArray<byte[]> serverKeys, CancellationToken cancellationToken)
    {
        await Zmtp.GreetAsync(client, hasKeys: true, asServer: true, cancellationToken);
        byte[] hello = await ReadCommandAsync(client, HelloBytes, cancellationToken);
        Zmtp.Require(CurveKeys.IsPublicKey(hello.AsSpan(HelloKey)), "the client's transient key is invalid");
        byte[]? key = serverKeys.FirstOrDefault(key => TryOpen(hello.AsSpan(HelloBox), NonceOf(hello), key, hello[HelloKey]) is not null);
        Zmtp.Require(key is not null, "the client's key is not allowed");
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
        await Zmtp.GreetAsync(socket, hasKeys: true, asServer: false, cancellationToken);
        ChangeKey(_hello.AsSpan(HelloBox), NonceOf(_hello), _outerKey, innerKey);
        await socket.WriteAsync(_hello, cancellationToken);

        byte[] welcome = await ReadCommandAsync(socket, WelcomeBytes, cancellationToken);
        ChangeKey(welcome.AsSpan(WelcomeBox), [.. "WELCOME-"u8, .. welcome[WelcomeNonce]], innerKey, _outerKey);
        await _client.WriteAsync(welcome, cancellationToken);

        byte[] header = await Zmtp.ReadAsync(_client, [], 1 + sizeof(ulong), cancellationToken);
        ulong length = BinaryPrimitives.ReadUInt64BigEndian(header.AsSpan(1));
        Zmtp.Require(header[0] == LongCommand && length <= InitiateBytesMax, "the client sends no INITIATE");
        byte[] initiate = await Zmtp.ReadAsync(_client, header, (int)length, cancellationToken);
        await socket.WriteAsync(initiate, cancellationToken);

        // The first byte of READY. A replayed HELLO never gets this far.
        await _client.WriteAsync(await Zmtp.ReadAsync(socket, [], 1, cancellationToken), cancellationToken);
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
        Zmtp.Require(text is not null, "a command cannot be decrypted");
        using var cipher = new Curve25519XSalsa20Poly1305(to, _hello[HelloKey]);
        cipher.Encrypt(box, text, nonce);
    }

    private static async Task<byte[]> ReadCommandAsync(IConnection peer, int length, CancellationToken cancellationToken)
    {
        byte[] frame = await Zmtp.ReadAsync(peer, [], 2 + length, cancellationToken);
        Zmtp.Require(frame[0] == ShortCommand && frame[1] == length, "the peer sends an unexpected frame");
        return frame;
    }
}
