namespace SimGraph.Storage.Graph;

/// <summary>Compares integers and floating-point numbers exactly by value, without rounding either to the other's type.</summary>
internal static class NumberOrder
{
    private const double TwoTo63 = 9223372036854775808.0;

    /// <summary>True for the kinds that are compared by value.</summary>
    public static bool IsNumber(PropertyKind kind) => kind is PropertyKind.Int64 or PropertyKind.Float64;

    public static bool IsNaN(PropertyValue value) => value.Kind == PropertyKind.Float64 && double.IsNaN(value.AsFloat64());

    /// <summary>The order of query results: by value, and for equal values in index order, with integers first.</summary>
    public static int Compare(PropertyValue left, PropertyValue right)
    {
        int order = CompareValues(left, right);
        return order != 0 ? order : PropertyOrder.Compare(left, right);
    }

    /// <summary>
    /// Returns 0 for equal numbers, regardless of their kinds and the sign of zero. A NaN equals only a NaN with the same bits; it sorts
    /// before all numbers if its sign bit is set, and after them otherwise.
    /// </summary>
    public static int CompareValues(PropertyValue left, PropertyValue right) => (left.Kind, right.Kind) switch
    {
        (PropertyKind.Int64, PropertyKind.Float64) => Compare(left.Bits, right.AsFloat64()),
        (PropertyKind.Float64, PropertyKind.Int64) => -Compare(right.Bits, left.AsFloat64()),
        (PropertyKind.Float64, PropertyKind.Float64) when left.AsFloat64() == right.AsFloat64() => 0,
        _ => PropertyOrder.Compare(left, right),
    };

    private static int Compare(long left, double right)
    {
        if (double.IsNaN(right))
        {
            return double.IsNegative(right) ? 1 : -1;
        }

        if (right is >= TwoTo63 or < -TwoTo63)
        {
            return right > 0 ? -1 : 1;
        }

        // Both conversions are exact: the integer part fits in 64 bits.
        double whole = Math.Truncate(right);
        int order = left.CompareTo((long)whole);
        return order != 0 ? order : whole.CompareTo(right);
    }
}
