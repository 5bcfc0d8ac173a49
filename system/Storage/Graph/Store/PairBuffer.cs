// A key and its value, stored contiguously in one reused array, so that a pair is built without allocation and hashed in one call. Keys are
// self-delimiting, so the concatenation is unambiguous.

using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Runtime;

namespace SimGraph.Storage.Graph;

/// <summary>
/// Builds a key, or a key and its value, in the layout of docs/database/storage-formats.md. Not thread-safe. Returned spans and memory are
/// valid until the next <see cref="Begin"/>.
/// </summary>
internal sealed class PairBuffer(int capacity = PairBuffer.BytesMin) : IBufferWriter<byte>
{
    /// <summary>Initial capacity, enough for most pairs.</summary>
    public const int BytesMin = 512;

    private const int BytesKeptMax = 64 * 1024;

    private byte[] _bytes = new byte[capacity];
    private int _length;
    private int _keyLength;

    public ReadOnlySpan<byte> Key => _bytes.AsSpan(0, _keyLength);

    public ReadOnlyMemory<byte> KeyMemory => _bytes.AsMemory(0, _keyLength);

    public ReadOnlySpan<byte> Value => _bytes.AsSpan(_keyLength, _length - _keyLength);

    public UInt128 Hash => XxHash128.HashToUInt128(_bytes.AsSpan(0, _length));

    public PairBuffer Begin(KeySpace space)
    {
        if (_bytes.Length > BytesKeptMax)
        {
            _bytes = new byte[BytesMin];
        }

        _length = 0;
        return Byte((byte)space);
    }

    public PairBuffer Byte(byte value)
    {
        Take(1)[0] = value;
        _keyLength = _length;
        return this;
    }

    public PairBuffer Id(ElementId id)
    {
        BinaryPrimitives.WriteUInt64BigEndian(Take(sizeof(ulong)), id.Value);
        _keyLength = _length;
        return this;
    }

    public PairBuffer Name(string name)
    {
        // Reserve the worst case, three bytes per UTF-16 code unit, and give back the unused part.
        Span<byte> room = Take(sizeof(ushort) + GraphLimits.StrictUtf8.GetMaxByteCount(name.Length));
        int bytes = GraphLimits.StrictUtf8.GetBytes(name, room[sizeof(ushort)..]);
        BinaryPrimitives.WriteUInt16BigEndian(room, (ushort)bytes);
        _length -= room.Length - sizeof(ushort) - bytes;
        _keyLength = _length;
        return this;
    }

    public PairBuffer Raw(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(Take(bytes.Length));
        _keyLength = _length;
        return this;
    }

    public PairBuffer OrderedValue(PropertyValue value)
    {
        Storage.Graph.OrderedValue.Append(this, value);
        _keyLength = _length;
        return this;
    }

    public PairBuffer Prefix(PropertyValue prefix)
    {
        Storage.Graph.OrderedValue.AppendPrefix(this, prefix);
        _keyLength = _length;
        return this;
    }

    /// <summary>Replaces the key with the smallest key that is greater than all keys it prefixes: the end of a prefix scan.</summary>
    public PairBuffer Successor()
    {
        int at = _length - 1;
        while (at >= 0 && _bytes[at] == byte.MaxValue)
        {
            at--;
        }

        Invariant.Check(at >= 0, "a key begins with a letter, so it has a successor");
        _bytes[at]++;
        _length = at + 1;
        _keyLength = _length;
        return this;
    }

    /// <summary>Appends an already encoded value after the key.</summary>
    public PairBuffer StoredValue(ReadOnlySpan<byte> value)
    {
        value.CopyTo(Take(value.Length));
        return this;
    }

    public PairBuffer IdValue(ElementId id)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(Take(sizeof(ulong)), id.Value);
        return this;
    }

    public PairBuffer NumberValue(ulong number)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(Take(sizeof(ulong)), number);
        return this;
    }

    public PairBuffer HashValue(UInt128 hash)
    {
        BinaryPrimitives.WriteUInt128LittleEndian(Take(16), hash);
        return this;
    }

    public byte[] CopyKey() => Key.ToArray();

    public void Advance(int count) => _length += count;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        Reserve(Math.Max(sizeHint, 1));
        return _bytes.AsMemory(_length);
    }

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        Reserve(Math.Max(sizeHint, 1));
        return _bytes.AsSpan(_length);
    }

    /// <summary>Appends room for more bytes, which the caller must fill immediately.</summary>
    internal Span<byte> Take(int bytes)
    {
        Reserve(bytes);
        Span<byte> taken = _bytes.AsSpan(_length, bytes);
        _length += bytes;
        return taken;
    }

    private void Reserve(int bytes)
    {
        if (_bytes.Length - _length < bytes)
        {
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _length + bytes));
        }
    }
}
