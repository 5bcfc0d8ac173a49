using System.IO.Compression;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MongoDb;

/// <summary>One message of either direction.</summary>
/// <param name="Id">Its number.</param>
/// <param name="Asked">The number of the message that it answers or continues.</param>
/// <param name="Document">Null if it is unreadable, for example because of the compressors snappy and zstd.</param>
/// <param name="HasMoreToCome">Whether its sender continues without waiting for the other end.</param>
internal sealed record MongoMessage(long Id, long Asked, BsonElement? Document, bool HasMoreToCome = false)
{
    private const int Reply = 1, Query = 2004, Compressed = 2012, Message = 2013;
    private const int HeaderBytes = 16, InflatedBytesMax = 1 << 20;
    private const int MoreToCome = 2;

    public static bool IsRequest(ReadOnlySpan<byte> bytes) => bytes.Length >= HeaderBytes && BitConverter.ToInt32(bytes[8..]) == 0
        && BitConverter.ToInt32(bytes[12..]) is Query or Message or Compressed;

    public static MongoMessage Read(ref ByteReader reader)
    {
        var body = new ByteReader(reader.Take(reader.LittleEndian(sizeof(int)) - sizeof(int)));
        long id = body.LittleEndian(4), asked = body.LittleEndian(4), operation = body.LittleEndian(4);
        if (operation == Compressed)
        {
            operation = body.LittleEndian(4);
            body = new ByteReader(Decompress(ref body));
        }

        long flags = body.LittleEndian(4);
        switch (body.IsCut ? 0 : operation)
        {
            case Query:
                body.Until(0);
                body.Take(8);
                return new(id, asked, BsonElement.ReadDocument(ref body));
            case Reply:
                body.Take(16);
                return new(id, asked, BsonElement.ReadDocument(ref body));
            case Message:
                return new(id, asked, ReadSections(ref body), (flags & MoreToCome) != 0);
            default:
                return new(id, asked, Document: null);
        }
    }

    private static byte[] Decompress(ref ByteReader body)
    {
        const int None = 0, Zlib = 2;
        long size = body.LittleEndian(4), compressor = body.Number(1);
        if (compressor != Zlib)
        {
            return compressor == None ? [.. body.Rest] : [];
        }

        try
        {
            using var zlib = new ZLibStream(new MemoryStream([.. body.Rest]), CompressionMode.Decompress);
            byte[] bytes = new byte[Math.Min(size, InflatedBytesMax)];
            return bytes[..zlib.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException)
        {
            return [];
        }
    }

    private static BsonElement ReadSections(ref ByteReader body)
    {
        const int ChecksumBytes = 4;
        List<BsonElement> fields = [];
        while (body.Rest.Length > ChecksumBytes)
        {
            if (body.Number(1) == 0)
            {
                fields.InsertRange(0, BsonElement.ReadDocument(ref body).Children);
                continue;
            }

            var sequence = new ByteReader(body.Take(body.LittleEndian(sizeof(int)) - sizeof(int)));
            (string name, List<BsonElement> documents) = (MessageText.Decode(sequence.Until(0)), []);
            while (sequence.HasMore)
            {
                documents.Add(BsonElement.ReadDocument(ref sequence));
            }

            fields.Add(BsonElement.Of(name, documents, isArray: true));
        }

        return BsonElement.Of(string.Empty, fields, isArray: false);
    }
}
