using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Fanout.Wire;

/// <summary>A read replica's request for missing entries.</summary>
/// <param name="Request">Number of the request.</param>
/// <param name="FromIndex">The first requested entry.</param>
/// <param name="BytesMax">The largest response that the replica can receive in time; 0 for the member's own limit.</param>
internal readonly record struct CatchUpRequest(ulong Request, ulong FromIndex, uint BytesMax)
{
    public byte[] Encode()
    {
        var writer = new FanoutWriter(FanoutKind.CatchUp, (2 * sizeof(ulong)) + (BytesMax > 0 ? sizeof(uint) : 0));
        writer.WriteUInt64(Request);
        writer.WriteUInt64(FromIndex);
        if (BytesMax > 0)
        {
            writer.WriteUInt32(BytesMax);
        }

        return writer.Finish();
    }

    /// <exception cref="ProtocolException">The payload is malformed.</exception>
    public static CatchUpRequest Decode(ReadOnlySpan<byte> payload)
    {
        WireReader reader = FanoutReader.Body(payload, "catch-up");
        var request = new CatchUpRequest(reader.ReadUInt64(), reader.ReadUInt64(), 0);
        if (request.FromIndex == 0)
        {
            throw new ProtocolException("catch-up: entries are numbered from 1");
        }

        if (reader.Remaining == 0)
        {
            return request;
        }

        request = request with { BytesMax = reader.ReadUInt32() };
        reader.End();
        return request.BytesMax > 0 ? request : throw new ProtocolException("catch-up: the size limit is 0");
    }
}
