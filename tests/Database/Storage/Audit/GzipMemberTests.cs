using SimGraph.Storage.Audit;
using Xunit;

namespace SimGraph.Tests.Storage.Audit;

public sealed class GzipMemberTests
{
    [Fact]
    public void Data_round_trips_wherever_the_stream_ends_in_its_last_byte()
    {
        // Literals of eight and of nine bits, so that the end of the stream falls on every bit of a byte.
        for (int length = 1; length <= 64; length++)
        {
            byte[] plain = [.. Enumerable.Range(0, length).Select(place => (byte)((place * 37) + length))];
            Assert.Null(GzipMember.TryDecode(GzipMember.Encode(plain), out byte[] decoded));
            Assert.Equal(plain, decoded);
        }
    }

    [Fact]
    public void A_member_with_an_extra_or_missing_byte_is_refused()
    {
        byte[] member = GzipMember.Encode("an event"u8);
        Assert.NotNull(GzipMember.TryDecode(member.AsSpan(0, member.Length - 1), out _));
        Assert.NotNull(GzipMember.TryDecode([.. member, 0], out _));
    }
}
