using SimGraph.Storage.Lsm.Tables;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class VarintTests
{
    public static TheoryData<ulong> Edges =>
        [.. Enumerable.Range(0, 64).SelectMany(static bit => (ulong[])[(1ul << bit) - 1, 1ul << bit, (1ul << bit) + 1])
            .Append(ulong.MaxValue).Distinct()];

    [Theory, Slow]
    [MemberData(nameof(Edges))]
    public void A_number_round_trips_and_truncated_encodings_are_refused(ulong value)
    {
        byte[] bytes = new byte[Varint.BytesMax64];
        int length = Varint.Write(bytes, value);
        int position = 0;
        Assert.True(Varint.TryRead64(bytes.AsSpan(0, length), ref position, out ulong read));
        Assert.Equal((value, length), (read, position));
        for (int part = 0; part < length; part++)
        {
            position = 0;
            Assert.False(Varint.TryRead64(bytes.AsSpan(0, part), ref position, out _));
        }

        position = 0;
        Assert.Equal(value <= uint.MaxValue, Varint.TryRead32(bytes.AsSpan(0, length), ref position, out uint narrow));
        Assert.True(value > uint.MaxValue || narrow == value);
    }

    [Theory]
    [InlineData("80 00")]
    [InlineData("FF 80 00")]
    [InlineData("FF FF FF FF FF FF FF FF FF 02")]
    [InlineData("FF FF FF FF FF FF FF FF FF 81 00")]
    public void Overlong_encodings_and_overflows_are_refused(string bytes)
    {
        int position = 0;
        Assert.False(
            Varint.TryRead64(Convert.FromHexString(bytes.Replace(" ", string.Empty, StringComparison.Ordinal)), ref position, out _));
    }
}
