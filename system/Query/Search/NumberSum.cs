using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Sums integers and floating-point numbers. The integer sum is exact and cannot overflow midway.</summary>
internal sealed class NumberSum
{
    private Int128 _integers;
    private double _fractions;
    private bool _hasFractions;
    private bool _hasNonFinite;

    /// <summary>Adds a number. Returns false for any other value.</summary>
    public bool TryAdd(PropertyValue value)
    {
        if (value.Kind == PropertyKind.Int64)
        {
            _integers += value.AsInt64();
        }
        else if (value.Kind == PropertyKind.Float64)
        {
            _fractions += value.AsFloat64();
            _hasFractions = true;
            _hasNonFinite |= !double.IsFinite(value.AsFloat64());
        }

        return NumberOrder.IsNumber(value.Kind);
    }

    /// <summary>Returns the sum, which is an integer if all inputs were integers.</summary>
    /// <exception cref="QueryLimitException">The sum of finite numbers does not fit into 64 bits.</exception>
    public PropertyValue Total(string key)
    {
        if (_hasFractions)
        {
            double total = (double)_integers + _fractions;
            return double.IsFinite(total) || _hasNonFinite
                ? PropertyValue.From(total)
                : throw new QueryLimitException($"the sum of '{key}' does not fit into a float64");
        }

        return _integers >= long.MinValue && _integers <= long.MaxValue
            ? PropertyValue.From((long)_integers)
            : throw new QueryLimitException($"the sum of '{key}' does not fit into 64 bits");
    }
}
