namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>The remaining limits of a check, shared by all its searches.</summary>
internal sealed class CheckBudget(long stepsMax, long memoryBytesMax, Func<bool>? isTimeUp)
{
    private const long StepsBetweenTimeChecks = 1024;
    private long _nextTimeCheck;
    private bool _isTimeUp;

    public CheckBudget(JudgeLimits limits)
        : this(limits.StepsMax, limits.MemoryBytesMax, limits.IsTimeUp)
    {
    }

    public long Steps { get; private set; }

    /// <summary>True if the steps or the time are used up, regardless of memory.</summary>
    public bool IsSpent => _isTimeUp || Steps >= stepsMax;

    public long StepsMax => stepsMax;

    public long MemoryBytesMax => memoryBytesMax;

    /// <summary>Creates a sub-budget for one search.</summary>
    public CheckBudget Part(long steps, long memoryBytes) => new(Math.Max(0, Math.Min(steps, stepsMax - Steps)), memoryBytes, isTimeUp)
    {
        _isTimeUp = _isTimeUp,
        _nextTimeCheck = Math.Max(0, _nextTimeCheck - Steps),
    };

    /// <summary>Deducts the steps that a sub-budget has used.</summary>
    public void Charge(CheckBudget part)
    {
        _nextTimeCheck = Steps + part._nextTimeCheck;
        _isTimeUp = part._isTimeUp;
        Steps += part.Steps;
    }

    /// <summary>Deducts work done outside a search.</summary>
    public void Spend(long steps) => Steps += steps;

    /// <summary>Counts a step. Returns false if a limit is reached.</summary>
    public bool TrySpend(long memoryBytes)
    {
        if (Steps >= stepsMax || memoryBytes > memoryBytesMax || _isTimeUp)
        {
            return false;
        }

        if (Steps++ >= _nextTimeCheck)
        {
            _nextTimeCheck = Steps + StepsBetweenTimeChecks - 1;
            _isTimeUp = isTimeUp is not null && isTimeUp();
        }

        return !_isTimeUp;
    }
}
