using System.Globalization;

namespace SimGraph.Storage.Graph;

/// <summary>The result of one operation of an applied command.</summary>
public readonly record struct OperationResult
{
    private readonly ulong _bits;

    private OperationResult(OperationResultKind kind, ulong bits)
    {
        Kind = kind;
        _bits = bits;
    }

    /// <summary>Determines which of the properties below is valid.</summary>
    public OperationResultKind Kind { get; }

    /// <summary>The id of the created node or edge, or of the updated node.</summary>
    public ElementId Element => Kind is OperationResultKind.Element or OperationResultKind.Updated ? new ElementId(_bits) : throw Wrong();

    /// <summary>The new value of an incremented property.</summary>
    public long Value => Kind == OperationResultKind.Value ? (long)_bits : throw Wrong();

    /// <summary>The result of an operation that returns no value.</summary>
    public static OperationResult None => default;

    /// <summary>The result of an operation that created an element.</summary>
    public static OperationResult OfElement(ElementId id) => new(OperationResultKind.Element, id.Value);

    /// <summary>The result of an upsert that updated an existing node.</summary>
    public static OperationResult OfUpdated(ElementId id) => new(OperationResultKind.Updated, id.Value);

    /// <summary>The result of an increment: the property's new value.</summary>
    public static OperationResult OfValue(long value) => new(OperationResultKind.Value, (ulong)value);

    public override string ToString() => Kind switch
    {
        OperationResultKind.Element => Element.ToString(),
        OperationResultKind.Value => Value.ToString(CultureInfo.InvariantCulture),
        OperationResultKind.Updated => $"updated {Element}",
        _ => "done",
    };

    internal void Write(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Kind);
        if (Kind != OperationResultKind.None)
        {
            writer.WriteUInt64(_bits);
        }
    }

    internal static OperationResult Read(ref CanonicalReader reader)
    {
        OperationResultKind kind = (OperationResultKind)reader.ReadByte();
        if (kind > OperationResultKind.Updated)
        {
            reader.Fail("an operation's result has an unknown kind");
        }

        return kind == OperationResultKind.None ? None : new OperationResult(kind, reader.ReadUInt64());
    }

    private InvalidOperationException Wrong() => new($"The operation's result is {Kind}: check Kind first.");
}
