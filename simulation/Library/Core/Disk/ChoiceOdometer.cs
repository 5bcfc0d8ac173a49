namespace SimGraph.Simulation.Disk;

/// <summary>
/// Enumerates every combination of a sequence of choices, varying the last choice fastest. Later choices may depend on earlier ones.
/// </summary>
internal sealed class ChoiceOdometer
{
    private readonly List<(uint Value, uint Bound)> _digits = [];
    private int _position;

    /// <summary>The product of the most recent bounds: the number of combinations if the choices are independent.</summary>
    public ulong Combinations
    {
        get
        {
            ulong product = 1;
            foreach ((_, uint bound) in _digits)
            {
                product = product > ulong.MaxValue / bound ? ulong.MaxValue : product * bound;
            }

            return product;
        }
    }

    /// <summary>Returns the next choice of the current combination.</summary>
    public uint Next(uint bound)
    {
        if (_position == _digits.Count)
        {
            _digits.Add((0, bound));
        }

        return _digits[_position++].Value;
    }

    /// <summary>Moves to the next combination. Returns false when there is none.</summary>
    public bool Advance()
    {
        _position = 0;
        while (_digits.Count > 0)
        {
            (uint value, uint bound) = _digits[^1];
            _digits.RemoveAt(_digits.Count - 1);
            if (value + 1 < bound)
            {
                _digits.Add((value + 1, bound));
                return true;
            }
        }

        return false;
    }
}
