using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace SimGraph.Storage.Graph;

/// <summary>Ids of nodes or edges in the order of the query, and whether more follow.</summary>
/// <param name="Elements">The ids on this page.</param>
/// <param name="More">True if more elements follow.</param>
/// <param name="Next">The position at which to continue a <see cref="FindByProperty"/> that has more results; otherwise null.</param>
public sealed record ElementsAnswer(ImmutableArray<ElementId> Elements, bool More, PropertyPosition? Next = null) : GraphAnswer
{
    public override AnswerKind Kind => AnswerKind.Elements;

    public bool Equals(ElementsAnswer? other) =>
        other is not null && More == other.More && Next == other.Next && Elements.AsSpan().SequenceEqual(other.Elements.AsSpan());

    public override int GetHashCode() => Elements.Length;

    internal static ElementsAnswer ReadBody(ref CanonicalReader reader)
    {
        bool more = reader.ReadBoolean();
        PropertyPosition? next = reader.ReadBoolean() ? PropertyPosition.Read(ref reader) : null;
        int count = reader.ReadCount(sizeof(ulong));
        if (count > GraphLimits.ElementsPerAnswerMax)
        {
            reader.Fail("there are too many elements");
        }

        ElementId[] elements = new ElementId[count];
        for (int i = 0; i < count; i++)
        {
            elements[i] = reader.ReadId();
        }

        return new ElementsAnswer(ImmutableCollectionsMarshal.AsImmutableArray(elements), more, next);
    }

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte(More ? (byte)1 : (byte)0);
        writer.WriteByte(Next is null ? (byte)0 : (byte)1);
        Next?.Write(ref writer);
        writer.WriteUInt32((uint)Elements.Length);
        foreach (ElementId element in Elements)
        {
            writer.WriteId(element);
        }
    }
}
