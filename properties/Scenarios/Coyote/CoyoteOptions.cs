namespace SimGraph.Properties.Coyote;

/// <summary>How many runs Coyote explores, and from which seed.</summary>
public sealed record CoyoteOptions
{
    /// <summary>The seed of the first run; each later run increments it.</summary>
    public uint Seed { get; init; } = 1;

    /// <summary>The maximum number of runs. Default 1000.</summary>
    public int Runs { get; init; } = 1000;

    /// <summary>The maximum number of choices in one run; exceeding it is reported as a failure. Default 50 million.</summary>
    public uint ChoicesMax { get; init; } = 50_000_000;

    public CoyoteStrategy Strategy { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Runs, 1);
        ArgumentOutOfRangeException.ThrowIfZero(ChoicesMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ChoicesMax, (uint)int.MaxValue);
    }
}
