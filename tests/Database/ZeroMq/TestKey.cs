using System.Security.Cryptography;
using NaCl;
using SimGraph.ZeroMq;

namespace SimGraph.Tests.ZeroMq;

internal sealed class TestKey
{
    public byte[] Secret { get; } = RandomNumberGenerator.GetBytes(CurveKeys.KeyBytes);

    public byte[] Public => Curve25519.ScalarMultiplicationBase(Secret);

    public CurveKeys Trusting(params TestKey[] peers) => new(Secret, [.. peers.Select(static peer => peer.Public)]);
}
