using System.Buffers.Binary;

namespace SimGraph.Storage.Graph;

/// <summary>
/// The definition, entry count and digest of an index; immutable. An index that is dropped and redefined is a different object.
/// </summary>
/// <param name="definition">The indexed property and element kind.</param>
/// <param name="entries">Number of entries.</param>
/// <param name="digest">Sum of the entries' hashes.</param>
/// <param name="builtTo">The last element scanned while the index is being built; null for a complete index.</param>
internal sealed class IndexState(IndexDefinition definition, long entries, UInt128 digest, ElementId? builtTo = null)
{
    private const int ValueBytes = sizeof(ulong) + ElementRecord.HashBytes;

    public IndexDefinition Definition { get; } = definition;

    public long Entries { get; } = entries;

    public UInt128 Digest { get; } = digest;

    public ElementId? BuiltTo { get; } = builtTo;

    /// <summary>True if the stored definition is that of a complete index.</summary>
    public static bool IsComplete(ReadOnlySpan<byte> value) => value.Length == ValueBytes;

    /// <summary>True if the element lies in the part of the index that has been built.</summary>
    public bool Covers(ElementId id) => BuiltTo is not { } last || id <= last;

    public static IndexState Read(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        ReadOnlySpan<byte> name = ElementRecord.ReadKeyName(key, 2);
        ElementKind target = (ElementKind)key[1];
        if (key.Length != 2 + sizeof(ushort) + name.Length || target is not (ElementKind.Node or ElementKind.Edge)
            || value.Length is not (ValueBytes or ValueBytes + sizeof(ulong)))
        {
            throw new GraphStoreCorruptException(key, "it is not the definition of an index");
        }

        long entries = BinaryPrimitives.ReadInt64LittleEndian(value);
        ElementId? builtTo = IsComplete(value) ? null : new ElementId(BinaryPrimitives.ReadUInt64LittleEndian(value[ValueBytes..]));
        return entries >= 0
            ? new IndexState(
                new IndexDefinition(target, ElementRecord.ReadText(key, name)), entries,
                BinaryPrimitives.ReadUInt128LittleEndian(value[sizeof(ulong)..]), builtTo)
            : throw new GraphStoreCorruptException(key, "the number of entries of an index is negative");
    }

    public void Write(PairBuffer target)
    {
        target.Begin(KeySpace.IndexDefinition).Byte((byte)Definition.Target).Name(Definition.Key)
            .NumberValue((ulong)Entries).HashValue(Digest);
        if (BuiltTo is { } last)
        {
            target.IdValue(last);
        }
    }

    /// <summary>Writes the key prefix that all entries of the index share.</summary>
    public static PairBuffer BeginEntry(PairBuffer target, IndexDefinition definition) =>
        target.Begin(KeySpace.PropertyIndex).Byte((byte)definition.Target).Name(definition.Key);
}
