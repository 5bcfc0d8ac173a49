using System.Diagnostics;
using System.Text;
using System.Text.Json;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>A value with its exact bytes. Unlike a <see cref="BsonElement"/>, it is neither shortened nor free of secrets.</summary>
internal sealed class BsonValue(byte type, ReadOnlyMemory<byte> bytes)
{
    public const byte Document = 3;

    private const byte String = 2, Array = 4, Binary = 5, Boolean = 8, Null = 10, Int32 = 16;

    public byte Type => type;

    public ReadOnlySpan<byte> Bytes => bytes.Span;

    /// <summary>The content of a binary value, after its length and its subtype.</summary>
    public ReadOnlySpan<byte> Payload => Bytes[(sizeof(int) + 1)..];

    /// <summary>Equal only for values with the same type and bytes.</summary>
    public string Identity => (char)type + Encoding.Latin1.GetString(Bytes);

    public IEnumerable<BsonValue> Items => Fields().Select(static one => one.Value);

    /// <summary>The whole value. Documents and arrays are JSON, so that their members are compared one by one.</summary>
    public string? Text => type switch
    {
        Null => null,
        String => Encoding.UTF8.GetString(Bytes[sizeof(int)..^1]),
        Document => $"{{{string.Join(',', Fields().Select(static one => $"{Quote(one.Name)}:{one.Value.Json}"))}}}",
        Array => $"[{string.Join(',', Items.Select(static item => item.Json))}]",
        Binary when !IsUuid => NamedValues.Digest(Payload),
        _ => ReadScalar(),
    };

    private bool IsUuid => Bytes is [16, 0, 0, 0, 3 or 4, ..];

    private string Json => type is Document or Array or Null ? Text ?? "null" : Quote(Text!);

    public BsonValue? this[string name] => Fields().FirstOrDefault(one => one.Name == name).Value;

    /// <summary>Creates a document.</summary>
    public static BsonValue Of(params IEnumerable<(string Name, object Value)> fields) => new(Document, Encode(fields));

    public IEnumerable<(string Name, BsonValue Value)> Fields()
    {
        for (int position = sizeof(int); type is Document or Array && position < bytes.Length - 1;)
        {
            yield return ReadField(ref position);
        }
    }

    private static string Quote(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    private static byte[] Encode(IEnumerable<(string Name, object Value)> fields)
    {
        List<byte> body = [];
        foreach ((string name, object value) in fields)
        {
            BsonValue encoded = From(value);
            body.AddRange([encoded.Type, .. Encoding.UTF8.GetBytes(name), 0, .. encoded.Bytes]);
        }

        return [.. BitConverter.GetBytes(sizeof(int) + body.Count + 1), .. body, 0];
    }

    private static BsonValue From(object value) => value switch
    {
        BsonValue encoded => encoded,
        bool flag => new(Boolean, BitConverter.GetBytes(flag)),
        int number => new(Int32, BitConverter.GetBytes(number)),
        string text when Encoding.UTF8.GetBytes(text + '\0') is var utf8 =>
            new(String, (byte[])[.. BitConverter.GetBytes(utf8.Length), .. utf8]),
        byte[] payload => new(Binary, (byte[])[.. BitConverter.GetBytes(payload.Length), 0, .. payload]),
        IEnumerable<BsonValue> items => new(Array, Encode(items.Select(static (item, index) => ($"{index}", (object)item)))),
        _ => throw new UnreachableException(),
    };

    private string ReadScalar()
    {
        var reader = new ByteReader(Bytes);
        return BsonElement.ReadScalar(ref reader, type);
    }

    private (string Name, BsonValue Value) ReadField(ref int position)
    {
        var reader = new ByteReader(Bytes[position..]);
        byte kind = (byte)reader.Number(1);
        string name = Encoding.UTF8.GetString(reader.Until(0));
        int start = position + reader.Position;
        if (kind is Document or Array or String)
        {
            reader.Take(reader.LittleEndian(sizeof(int)) - (kind == String ? 0 : sizeof(int)));
        }
        else
        {
            BsonElement.ReadScalar(ref reader, kind);
        }

        position += reader.Position;
        return (name, new BsonValue(kind, bytes[start..position]));
    }
}
