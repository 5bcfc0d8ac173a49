namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>What is left of the limits; shared by all searches of one check.</summary>
internal sealed class SearchBudget(long stepsMax, long memoryBytesMax, Func<bool>? isTimeUp)
{
    private const long StepsBetweenLooks = 1024;
    private long _nextLook;
    private bool _isTimeUp;

    public SearchBudget(CheckLimits limits)
        : this(limits.StepsMax, limits.MemoryBytesMax, limits.IsTimeUp)
    {
    }

    public long Steps { get; private set; }

    /// <summary>True if no search can go on, however little memory it has.</summary>
    public bool IsSpent => _isTimeUp || Steps >= stepsMax;

    public long StepsMax => stepsMax;

    public long MemoryBytesMax => memoryBytesMax;

    /// <summary>A part of this budget for one search.</summary>
    public SearchBudget Part(long steps, long memoryBytes) => new(Math.Max(0, Math.Min(steps, stepsMax - Steps)), memoryBytes, isTimeUp)
    {
        _isTimeUp = _isTimeUp,
        _nextLook = Math.Max(0, _nextLook - Steps),
    };

    /// <summary>Counts what a part of it has used.</summary>
    public void Charge(SearchBudget part)
    {
        _nextLook = Steps + part._nextLook;
        _isTimeUp = part._isTimeUp;
        Steps += part.Steps;
    }

    /// <summary>Counts work that is no search.</summary>
    public void Spend(long steps) => Steps += steps;

    /// <summary>Counts a step; false if a limit is reached.</summary>
    public bool TrySpend(long memoryBytes)
    {
        if (Steps >= stepsMax || memoryBytes > memoryBytesMax || _isTimeUp)
        {
            return false;
        }

        if (Steps++ >= _nextLook)
        {
            _nextLook = Steps + StepsBetweenLooks - 1;
            _isTimeUp = isTimeUp is not null && isTimeUp();
        }

        return !_isTimeUp;
    }
}
