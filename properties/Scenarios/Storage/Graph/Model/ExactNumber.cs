using System.Numerics;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>Compares numbers with arbitrary precision. It is slow, but never rounds.</summary>
internal static class ExactNumber
{
    private const int FractionBits = 52;

    // The smallest positive double is 2 to this power.
    private const int ExponentMin = -1074;

    /// <summary>Returns 0 for equal numbers of any kind. A NaN is ordered by its bits, before or after all numbers.</summary>
    public static int Compare(PropertyValue left, PropertyValue right)
    {
        (int leftEnd, int rightEnd) = (End(left), End(right));
        return leftEnd != rightEnd ? leftEnd.CompareTo(rightEnd)
            : leftEnd == 0 ? Units(left).CompareTo(Units(right))
            : PropertyOrder.Compare(left, right);
    }

    public static bool IsNumber(PropertyValue value) => value.Kind is PropertyKind.Int64 or PropertyKind.Float64;

    public static bool IsNaN(PropertyValue value) => value.Kind == PropertyKind.Float64 && double.IsNaN(value.AsFloat64());

    /// <summary>Returns -1 or 1 for a value below or above all finite numbers, and 0 for a finite one.</summary>
    private static int End(PropertyValue value) =>
        value.Kind == PropertyKind.Int64 || double.IsFinite(value.AsFloat64()) ? 0 : double.IsNegative(value.AsFloat64()) ? -1 : 1;

    private static BigInteger Units(PropertyValue value)
    {
        if (value.Kind == PropertyKind.Int64)
        {
            return (BigInteger)value.AsInt64() << -ExponentMin;
        }

        long bits = BitConverter.DoubleToInt64Bits(value.AsFloat64());
        int exponent = (int)((bits >> FractionBits) & 0x7FF);
        BigInteger units = bits & ((1L << FractionBits) - 1);
        units = exponent == 0 ? units : (units + (1L << FractionBits)) << (exponent - 1);
        return bits < 0 ? -units : units;
    }
}
