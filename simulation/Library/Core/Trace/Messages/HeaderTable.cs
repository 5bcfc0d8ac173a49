namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Decompresses the headers of one direction of an HTTP/2 connection (HPACK, RFC 7541).</summary>
internal sealed class HeaderTable
{
    // Appendix A of the RFC.
    private static readonly (string Name, string Value)[] Predefined =
    [
        .. (":authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200 :status=204 :status=206 "
            + ":status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip,deflate accept-language accept-ranges "
            + "accept access-control-allow-origin age allow authorization cache-control content-disposition content-encoding "
            + "content-language content-length content-location content-range content-type cookie date etag expect expires from host "
            + "if-match if-modified-since if-none-match if-range if-unmodified-since last-modified link location max-forwards "
            + "proxy-authenticate proxy-authorization range referer refresh retry-after server set-cookie strict-transport-security "
            + "transfer-encoding user-agent vary via www-authenticate")
            .Split(' ').Select(entry => entry.Split('=')).Select(parts => (parts[0], parts.ElementAtOrDefault(1) ?? string.Empty)),
    ];

    // Indexes count from the newest entry, and a sender never refers to an evicted one, so nothing needs to be evicted here.
    private readonly List<(string Name, string Value)> _added = [];

    /// <summary>Decodes a block of headers, as far as it is complete.</summary>
    public void Read(ReadOnlySpan<byte> block, HttpContent content)
    {
        var reader = new ByteReader(block);
        while (reader.HasMore)
        {
            byte first = reader.Rest[0];
            (bool isIndexed, bool isAdded, bool isResize) = (first >= 0x80, first >> 6 == 1, first >> 5 == 1);
            long index = Integer(ref reader, isIndexed ? 7 : isAdded ? 6 : isResize ? 5 : 4);
            if (isResize)
            {
                continue;
            }

            (string name, string value) = isIndexed ? At(index) : (index == 0 ? Text(ref reader) : At(index).Name, Text(ref reader));
            if (isAdded)
            {
                _added.Add((name, value));
            }

            if (!reader.IsCut && name.Length > 0)
            {
                content.AddHeader(name, value);
            }
        }
    }

    private static long Integer(ref ByteReader reader, int bits)
    {
        int mask = (1 << bits) - 1;
        long prefix = reader.Number(1) & mask;
        return prefix < mask ? prefix : prefix + reader.Varint();
    }

    private static string Text(ref ByteReader reader)
    {
        bool isCompressed = reader.Rest is [>= 0x80, ..];
        ReadOnlySpan<byte> bytes = reader.Take(Integer(ref reader, 7));
        return MessageText.Decode(isCompressed ? HeaderHuffmanCode.Decode(bytes) : bytes);
    }

    private (string Name, string Value) At(long index) =>
        index < 1 || index > Predefined.Length + _added.Count ? (string.Empty, string.Empty)
        : index <= Predefined.Length ? Predefined[index - 1]
        : _added[^(int)(index - Predefined.Length)];
}
