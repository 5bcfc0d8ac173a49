// A typed, immutable property value. Scalars are stored in 64 bits; all other values are stored in their canonical encoding, so decoding a
// command, hashing and writing a snapshot only copy bytes. Equality is bitwise: NaN equals itself, NaN payloads and the sign of zero are
// preserved, and no floating-point operation touches a stored number on any replica.

using System.Buffers.Binary;
using System.Globalization;
using System.IO.Hashing;

namespace SimGraph.Storage.Graph;

/// <summary>A property value of one of the <see cref="PropertyKind"/>s. Equality is bitwise.</summary>
public readonly struct PropertyValue : IEquatable<PropertyValue>
{
    private readonly PropertyKind _kind;
    private readonly long _bits;
    private readonly byte[]? _payload;

    private PropertyValue(PropertyKind kind, long bits)
    {
        _kind = kind;
        _bits = bits;
    }

    private PropertyValue(PropertyKind kind, byte[] payload)
    {
        _kind = kind;
        _payload = payload;
    }

    public PropertyKind Kind => _kind;

    /// <summary>Size of the canonical encoding, including the kind.</summary>
    public int EncodedBytes => _kind == PropertyKind.Boolean ? 2 : _payload is null ? 9 : 5 + _payload.Length;

    /// <summary>The bits of a scalar; 0 for the other kinds.</summary>
    internal long Bits => _bits;

    /// <summary>The canonical payload of a non-scalar value.</summary>
    internal ReadOnlySpan<byte> Payload => _payload;

    public static bool operator ==(PropertyValue left, PropertyValue right) => left.Equals(right);

    public static bool operator !=(PropertyValue left, PropertyValue right) => !left.Equals(right);

    /// <summary>Creates a text value.</summary>
    /// <exception cref="ArgumentException">The string is not well-formed Unicode, or is too large.</exception>
    public static PropertyValue From(string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return Checked(PropertyKind.Text, EncodedText.Encode(value));
    }

    public static PropertyValue From(long value) => new(PropertyKind.Int64, value);

    /// <summary>Creates a floating-point value, preserving its exact bits.</summary>
    public static PropertyValue From(double value) => new(PropertyKind.Float64, BitConverter.DoubleToInt64Bits(value));

    public static PropertyValue From(bool value) => new(PropertyKind.Boolean, value ? 1 : 0);

    /// <summary>Creates a timestamp value; the offset is discarded.</summary>
    public static PropertyValue From(DateTimeOffset value) => new(PropertyKind.Timestamp, value.UtcTicks);

    /// <summary>Creates a value from a copy of the bytes.</summary>
    /// <exception cref="ArgumentException">The value is too large.</exception>
    public static PropertyValue FromBytes(ReadOnlySpan<byte> value) => Checked(PropertyKind.Bytes, value.ToArray());

    /// <summary>Creates a vector value.</summary>
    /// <exception cref="ArgumentException">The value is too large.</exception>
    public static PropertyValue FromVector(ReadOnlySpan<float> value)
    {
        byte[] payload = new byte[value.Length * sizeof(float)];
        for (int i = 0; i < value.Length; i++)
        {
            BinaryPrimitives.WriteInt32LittleEndian(payload.AsSpan(i * sizeof(float)), BitConverter.SingleToInt32Bits(value[i]));
        }

        return Checked(PropertyKind.Vector, payload);
    }

    /// <summary>Creates a text array value.</summary>
    /// <exception cref="ArgumentException">A string is not well-formed Unicode, or the array is too large.</exception>
    public static PropertyValue FromArray(ReadOnlySpan<string> value) => Checked(PropertyKind.TextArray, EncodedText.EncodeAll(value));

    /// <summary>Creates an integer array value.</summary>
    /// <exception cref="ArgumentException">The value is too large.</exception>
    public static PropertyValue FromArray(ReadOnlySpan<long> value)
    {
        byte[] payload = new byte[value.Length * sizeof(long)];
        for (int i = 0; i < value.Length; i++)
        {
            BinaryPrimitives.WriteInt64LittleEndian(payload.AsSpan(i * sizeof(long)), value[i]);
        }

        return Checked(PropertyKind.Int64Array, payload);
    }

    /// <summary>Creates a floating-point array value.</summary>
    /// <exception cref="ArgumentException">The value is too large.</exception>
    public static PropertyValue FromArray(ReadOnlySpan<double> value)
    {
        byte[] payload = new byte[value.Length * sizeof(double)];
        for (int i = 0; i < value.Length; i++)
        {
            BinaryPrimitives.WriteInt64LittleEndian(payload.AsSpan(i * sizeof(double)), BitConverter.DoubleToInt64Bits(value[i]));
        }

        return Checked(PropertyKind.Float64Array, payload);
    }

    /// <summary>Creates a boolean array value.</summary>
    /// <exception cref="ArgumentException">The value is too large.</exception>
    public static PropertyValue FromArray(ReadOnlySpan<bool> value)
    {
        byte[] payload = new byte[value.Length];
        for (int i = 0; i < value.Length; i++)
        {
            payload[i] = value[i] ? (byte)1 : (byte)0;
        }

        return Checked(PropertyKind.BooleanArray, payload);
    }

    /// <summary>
    /// Returns the text. Like every <c>As</c> method, throws <see cref="InvalidOperationException"/> if the value is of another kind.
    /// </summary>
    public string AsText() => GraphLimits.StrictUtf8.GetString(PayloadOf(PropertyKind.Text));

    public long AsInt64() => BitsOf(PropertyKind.Int64);

    public double AsFloat64() => BitConverter.Int64BitsToDouble(BitsOf(PropertyKind.Float64));

    public bool AsBoolean() => BitsOf(PropertyKind.Boolean) != 0;

    /// <summary>Returns the timestamp in UTC.</summary>
    public DateTimeOffset AsTimestamp() => new(BitsOf(PropertyKind.Timestamp), TimeSpan.Zero);

    public ReadOnlySpan<byte> AsBytes() => PayloadOf(PropertyKind.Bytes);

    public float[] AsVector()
    {
        ReadOnlySpan<byte> payload = PayloadOf(PropertyKind.Vector);
        float[] vector = new float[payload.Length / sizeof(float)];
        for (int i = 0; i < vector.Length; i++)
        {
            vector[i] = BitConverter.Int32BitsToSingle(BinaryPrimitives.ReadInt32LittleEndian(payload[(i * sizeof(float))..]));
        }

        return vector;
    }

    public string[] AsTextArray() => EncodedText.DecodeAll(PayloadOf(PropertyKind.TextArray));

    public long[] AsInt64Array()
    {
        ReadOnlySpan<byte> payload = PayloadOf(PropertyKind.Int64Array);
        long[] array = new long[payload.Length / sizeof(long)];
        for (int i = 0; i < array.Length; i++)
        {
            array[i] = BinaryPrimitives.ReadInt64LittleEndian(payload[(i * sizeof(long))..]);
        }

        return array;
    }

    public double[] AsFloat64Array()
    {
        ReadOnlySpan<byte> payload = PayloadOf(PropertyKind.Float64Array);
        double[] array = new double[payload.Length / sizeof(double)];
        for (int i = 0; i < array.Length; i++)
        {
            array[i] = BitConverter.Int64BitsToDouble(BinaryPrimitives.ReadInt64LittleEndian(payload[(i * sizeof(double))..]));
        }

        return array;
    }

    public bool[] AsBooleanArray()
    {
        ReadOnlySpan<byte> payload = PayloadOf(PropertyKind.BooleanArray);
        bool[] array = new bool[payload.Length];
        for (int i = 0; i < array.Length; i++)
        {
            array[i] = payload[i] != 0;
        }

        return array;
    }

    public bool Equals(PropertyValue other) =>
        _kind == other._kind && _bits == other._bits && Payload.SequenceEqual(other.Payload);

    public override bool Equals(object? obj) => obj is PropertyValue other && Equals(other);

    public override int GetHashCode() =>
        ((int)_kind * 397) ^ (_payload is null ? _bits.GetHashCode() : (int)XxHash3.HashToUInt64(_payload));

    public override string ToString() => _kind switch
    {
        PropertyKind.Text => $"'{AsText()}'",
        PropertyKind.Int64 => _bits.ToString(CultureInfo.InvariantCulture),
        PropertyKind.Float64 => AsFloat64().ToString("R", CultureInfo.InvariantCulture),
        PropertyKind.Boolean => _bits != 0 ? "true" : "false",
        PropertyKind.Timestamp => AsTimestamp().ToString("O", CultureInfo.InvariantCulture),
        PropertyKind.None => "(none)",
        _ => $"{_kind}[{Payload.Length} bytes]",
    };

    /// <summary>Wraps scalar bits that the reader has checked.</summary>
    internal static PropertyValue FromCheckedBits(PropertyKind kind, long bits) => new(kind, bits);

    /// <summary>Wraps a payload that the reader has checked. Takes ownership of the array.</summary>
    internal static PropertyValue FromCheckedPayload(PropertyKind kind, byte[] payload) => new(kind, payload);

    private static PropertyValue Checked(PropertyKind kind, byte[] payload) => payload.Length <= GraphLimits.ValueBytesMax
        ? new PropertyValue(kind, payload)
        : throw new ArgumentException($"The {kind} value has {payload.Length} bytes, the limit is {GraphLimits.ValueBytesMax}: split it.");

    private long BitsOf(PropertyKind kind) => _kind == kind ? _bits : throw WrongKind(kind);

    private ReadOnlySpan<byte> PayloadOf(PropertyKind kind) => _kind == kind ? _payload : throw WrongKind(kind);

    private InvalidOperationException WrongKind(PropertyKind wanted) =>
        new($"The property value is a {_kind}, not a {wanted}: check Kind first.");
}
