using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>A field of a BSON document, with its value as text. A field with the name of a secret has no value.</summary>
internal sealed record BsonElement(string Name, string Text)
{
    /// <summary>The field of a command that names its database.</summary>
    public const string DatabaseField = "$db";

    private const int DepthMax = 12;
    private const int Double = 1, String = 2, Document = 3, Array = 4, Binary = 5, Undefined = 6, ObjectId = 7, Boolean = 8, Date = 9,
        Null = 10, Pattern = 11, Code = 13, Symbol = 14, Int32 = 16, Timestamp = 17, Int64 = 18, Decimal = 19, MaxKey = 127, MinKey = 255;

    private const int Pointer = 12, CodeWithScope = 15;
    private const int ObjectIdBytes = 12;

    public List<BsonElement> Children { get; init; } = [];

    public BsonElement? this[string name] => Children.Find(child => child.Name == name);

    public static BsonElement ReadDocument(ref ByteReader reader, string name = "", bool isArray = false, int depth = 0)
    {
        var body = new ByteReader(reader.Take(reader.LittleEndian(sizeof(int)) - sizeof(int)));
        List<BsonElement> children = [];
        while (depth < DepthMax && body.Number(1) is not 0 and var type)
        {
            string key = MessageText.Decode(body.Until(0));
            BsonElement child = type is Document or Array ? ReadDocument(ref body, key, type == Array, depth + 1)
                : new BsonElement(key, ReadScalar(ref body, type));

            // A value may also follow the name of its secret, as in a comparison or in a collection of settings.
            bool isSecret = Secrets.AreMentionedIn(key) || (type == String && children is [.., { Children: [] } previous]
                && Secrets.AreMentionedIn(previous.Text));
            children.Add(isSecret && key != DatabaseField ? new BsonElement(key, Secrets.Mask) : child);
        }

        return Of(name, children, isArray);
    }

    public static BsonElement Of(string name, List<BsonElement> children, bool isArray)
    {
        int length = 0;
        string list = string.Join(", ", children.Select(child => isArray ? child.Text : $"{child.Name}: {child.Text}")
            .TakeWhile(text => (length += text.Length) - text.Length < MessageText.ExaminedMax));
        return new BsonElement(name, isArray ? $"[{list}]" : $"{{{list}}}") { Children = children };
    }

    public static string ReadScalar(ref ByteReader body, long type) => type switch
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
