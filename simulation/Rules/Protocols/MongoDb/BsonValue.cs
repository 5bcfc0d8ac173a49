using System.Diagnostics;
using System.Text;
using System.Text.Json;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Rules.Protocols.MongoDb;

/// <summary>A value with its exact bytes. Unlike a <see cref="BsonElement"/>, it is neither shortened nor free of secrets.</summary>
internal sealed class BsonValue(byte type, ReadOnlyMemory<byte> bytes)
{
    public const byte String = 2, Document = 3, Array = 4;

    private const byte Double = 1, Binary = 5, Undefined = 6, ObjectId = 7, Boolean = 8, Date = 9, Null = 10, Pattern = 11, Pointer = 12,
        Code = 13, Symbol = 14, CodeWithScope = 15, Int32 = 16, Timestamp = 17, Int64 = 18, Decimal = 19, MaxKey = 127, MinKey = 255;

    private const int ObjectIdBytes = 12;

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
        _ => Scalar,
    };

    /// <summary>A value that is neither a document nor an array, as a short text. Its bytes may be cut off.</summary>
    public string Scalar
    {
        get
        {
            var reader = new ByteReader(Bytes);
            return ReadScalar(ref reader, type);
        }
    }

    private bool IsUuid => Bytes is [16, 0, 0, 0, 3 or 4, ..];

    private string Json => type is Document or Array or Null ? Text ?? "null" : Quote(Text!);

    public BsonValue? this[string name] => Fields().FirstOrDefault(one => one.Name == name).Value;

    /// <summary>Creates a document.</summary>
    public static BsonValue Of(params IEnumerable<(string Name, object Value)> fields) => new(Document, Encode(fields));

    public static BsonValue ReadDocument(ref ByteReader reader)
    {
        ReadOnlySpan<byte> start = reader.Rest;
        reader.Take(reader.LittleEndian(sizeof(int)) - sizeof(int));
        return new(Document, start[..^reader.Rest.Length].ToArray());
    }

    public IEnumerable<(string Name, BsonValue Value)> Fields()
    {
        for (int position = sizeof(int); type is Document or Array && position < bytes.Length && Bytes[position] != 0;)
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
            ReadScalar(ref reader, kind);
        }

        position += reader.Position;
        return (name, new BsonValue(kind, bytes[start..position]));
    }

    private static string ReadScalar(ref ByteReader body, long type) => type switch
    {
        Double => Invariant($"{BitConverter.Int64BitsToDouble(body.LittleEndian(8))}"),
        String or Code or Symbol => $"\"{MessageText.Line(MessageText.Decode(body.Take(body.LittleEndian(4)).TrimEnd((byte)0)))}\"",
        Binary => ShowBinary(body.Take(body.LittleEndian(4) + 1)),
        ObjectId => Convert.ToHexStringLower(body.Take(ObjectIdBytes)),
        Boolean => body.Number(1) == 0 ? "false" : "true",
        Date => ShowDate(body.LittleEndian(8)),
        Null or Undefined => "null",
        MinKey => nameof(MinKey),
        MaxKey => nameof(MaxKey),
        Pattern => $"/{MessageText.Decode(body.Until(0))}/{MessageText.Decode(body.Until(0))}",
        Int32 => Invariant($"{unchecked((int)body.LittleEndian(4))}"),
        Timestamp => Invariant($"{unchecked((ulong)body.LittleEndian(8))}"),
        Int64 => Invariant($"{body.LittleEndian(8)}"),
        Decimal => ShowDecimal(body.LittleEndian(8), body.LittleEndian(8)),
        Pointer => ShowSize(body.Take(body.LittleEndian(4) + ObjectIdBytes)),
        CodeWithScope => ShowSize(body.Take(body.LittleEndian(4) - sizeof(int))),
        _ => ShowSize(body.Take(body.Rest.Length)),
    };

    private static string ShowSize(ReadOnlySpan<byte> value) => $"({MessageText.Count(value.Length, "byte")})";

    private static string ShowBinary(ReadOnlySpan<byte> value) => value is [(3 or 4) and var subtype, .. { Length: 16 } uuid]
        ? new Guid(uuid, bigEndian: subtype == 4).ToString() : $"({MessageText.Count(Math.Max(0, value.Length - 1), "byte")})";

    private static string ShowDate(long time) => time >= 0 && time < DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
        ? Invariant($"{DateTimeOffset.FromUnixTimeMilliseconds(time):yyyy-MM-ddTHH:mm:ss.FFF}Z") : Invariant($"Date({time})");

    // IEEE 754 decimal128: a sign, 14 bits of exponent, and the digits as a binary number.
    private static string ShowDecimal(long low, long high)
    {
        const int Bias = 6176, HighDigitBits = 49, DigitsMax = 34;
        const int KindShift = 58, Infinity = 0b11110, NotANumber = 0b11111;
        switch ((high >> KindShift) & NotANumber)
        {
            case NotANumber:
                return "NaN";
            case Infinity:
                return high < 0 ? "-Infinity" : "Infinity";
        }

        int scale = Bias - (int)((high >> HighDigitBits) & 0x3FFF);
        string digits = Invariant($"{new UInt128((ulong)(high & ((1L << HighDigitBits) - 1)), unchecked((ulong)low))}");
        return (high < 0 ? "-" : null) + scale switch
        {
            0 => digits,
            > 0 and <= DigitsMax => digits.PadLeft(scale + 1, '0').Insert(Math.Max(1, digits.Length - scale), "."),
            _ => Invariant($"{digits}E{-scale}"),
        };
    }
}
