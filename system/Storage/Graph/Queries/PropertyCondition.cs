// A condition applies to values of one kind, or to numbers: integers and floating-point numbers are compared by value. Values of one kind
// are ordered by PropertyOrder, which is also the order of an index's keys.

namespace SimGraph.Storage.Graph;

/// <summary>A condition on the value of a property; immutable.</summary>
public sealed record PropertyCondition
{
    private PropertyCondition(PropertyConditionKind kind, PropertyValue? from, PropertyValue? to, bool includesFrom, bool includesTo)
    {
        Kind = kind;
        From = from;
        To = to;
        IncludesFrom = includesFrom;
        IncludesTo = includesTo;
    }

    public PropertyConditionKind Kind { get; }

    /// <summary>The value, the prefix, or the lower bound of a range; null when a range has none.</summary>
    public PropertyValue? From { get; }

    /// <summary>The upper bound of a range; null when it has none.</summary>
    public PropertyValue? To { get; }

    /// <summary>True when the lower bound itself is in the range.</summary>
    public bool IncludesFrom { get; }

    /// <summary>True when the upper bound itself is in the range.</summary>
    public bool IncludesTo { get; }

    /// <summary>
    /// The kind of the condition's value or first bound. Only values of this kind can match; if the kind is numeric, any number can.
    /// </summary>
    public PropertyKind ValueKind => (From ?? To)!.Value.Kind;

    /// <summary>True if a bound is NaN, in which case the range is empty.</summary>
    internal bool HasNaN => (From is { } from && NumberOrder.IsNaN(from)) || (To is { } to && NumberOrder.IsNaN(to));

    /// <summary>Matches an equal value: numbers are compared by value, and everything else, including NaN, by its bits.</summary>
    /// <exception cref="ArgumentException">The value is missing.</exception>
    public static PropertyCondition Exactly(PropertyValue value) => new(PropertyConditionKind.Exact, Checked(value), null, true, false);

    /// <summary>Matches values that begin with the prefix.</summary>
    /// <exception cref="ArgumentException">The prefix is neither text nor bytes.</exception>
    public static PropertyCondition StartsWith(PropertyValue prefix) => prefix.Kind is PropertyKind.Text or PropertyKind.Bytes
        ? new PropertyCondition(PropertyConditionKind.Prefix, prefix, null, true, false)
        : throw new ArgumentException($"A prefix is a text or bytes, not {prefix.Kind}.", nameof(prefix));

    /// <summary>
    /// Matches values between the bounds, one of which may be missing. By default the lower bound is inclusive and the upper bound is
    /// exclusive.
    /// </summary>
    /// <exception cref="ArgumentException">Both bounds are missing, or they are of different kinds and not both numbers.</exception>
    public static PropertyCondition Between(PropertyValue? from, PropertyValue? to, bool includesFrom = true, bool includesTo = false)
    {
        if (from is null && to is null)
        {
            throw new ArgumentException("A range needs a lower or an upper bound.", nameof(from));
        }

        if (!AreComparable(Checked(from ?? to!.Value).Kind, Checked(to ?? from!.Value).Kind))
        {
            throw new ArgumentException("The bounds of a range are of different kinds.", nameof(to));
        }

        // Normalize the flags of missing bounds, so that each range has exactly one encoding.
        return new PropertyCondition(PropertyConditionKind.Range, from, to, includesFrom || from is null, includesTo && to is not null);
    }

    public bool IsMetBy(PropertyValue value)
    {
        if (!Compares(value.Kind))
        {
            return false;
        }

        switch (Kind)
        {
            case PropertyConditionKind.Exact:
                return Compare(value, From!.Value) == 0;
            case PropertyConditionKind.Prefix:
                return value.Payload.StartsWith(From!.Value.Payload);
            default:
                int low = From is { } from ? Compare(value, from) : 1;
                int high = To is { } to ? Compare(value, to) : -1;
                return !HasNaN && !NumberOrder.IsNaN(value)
                    && (low > 0 || (low == 0 && IncludesFrom)) && (high < 0 || (high == 0 && IncludesTo));
        }
    }

    /// <summary>True when values of the kind can meet the condition.</summary>
    internal bool Compares(PropertyKind kind) => AreComparable(kind, ValueKind);

    internal static PropertyCondition Read(ref CanonicalReader reader)
    {
        PropertyConditionKind kind = (PropertyConditionKind)reader.ReadByte();
        if (kind is PropertyConditionKind.Exact or PropertyConditionKind.Prefix)
        {
            PropertyValue value = reader.ReadValue();
            if (kind == PropertyConditionKind.Prefix && value.Kind is not (PropertyKind.Text or PropertyKind.Bytes))
            {
                reader.Fail("a prefix is neither a text nor bytes");
            }

            return kind == PropertyConditionKind.Exact ? Exactly(value) : StartsWith(value);
        }

        if (kind != PropertyConditionKind.Range)
        {
            reader.Fail("a condition has an unknown kind");
        }

        PropertyValue? from = reader.ReadOptionalValue();
        PropertyValue? to = reader.ReadOptionalValue();
        bool includesFrom = reader.ReadBoolean();
        bool includesTo = reader.ReadBoolean();
        if ((from ?? to) is not { } bound || !AreComparable((to ?? bound).Kind, bound.Kind)
            || (from is null && !includesFrom) || (to is null && includesTo))
        {
            reader.Fail("a range has no bounds, bounds of different kinds, or a non-default flag for a missing bound");
        }

        return Between(from, to, includesFrom, includesTo);
    }

    internal void Write(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Kind);
        if (Kind != PropertyConditionKind.Range)
        {
            writer.WriteValue(From!.Value);
            return;
        }

        writer.WriteOptionalValue(From);
        writer.WriteOptionalValue(To);
        writer.WriteByte(IncludesFrom ? (byte)1 : (byte)0);
        writer.WriteByte(IncludesTo ? (byte)1 : (byte)0);
    }

    private static bool AreComparable(PropertyKind left, PropertyKind right) =>
        left == right || (NumberOrder.IsNumber(left) && NumberOrder.IsNumber(right));

    private static int Compare(PropertyValue left, PropertyValue right) =>
        NumberOrder.IsNumber(left.Kind) ? NumberOrder.CompareValues(left, right) : PropertyOrder.Compare(left, right);

    private static PropertyValue Checked(PropertyValue value) => value.Kind != PropertyKind.None
        ? value
        : throw new ArgumentException("The condition has no value.", nameof(value));
}
