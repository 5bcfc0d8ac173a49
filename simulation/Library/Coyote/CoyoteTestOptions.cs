using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote;

/// <summary>The options of a <see cref="CoyoteTest"/>.</summary>
public sealed record CoyoteTestOptions
{
    /// <summary>Names the test in its messages, its trace file and a soak. The default is its class and method.</summary>
    /// <exception cref="ArgumentException">The value is blank, or has several lines.</exception>
    public string? Name
    {
        get;
        init => field = value is null || (!string.IsNullOrWhiteSpace(value) && !value.Any(char.IsControl)) ? value
            : throw new ArgumentException("a name is one line of text", nameof(Name));
    }

    /// <summary>The number of schedules. Default 500.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not positive.</exception>
    public int Schedules
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfNegativeOrZero(value, nameof(Schedules));
            field = value;
        }
    } = 500;

    /// <summary>
    /// A schedule fails if it has not ended after this many steps. A step is a point at which Coyote can switch threads. Default 20,000.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not between 100 and 100,000,000.</exception>
    public int StepLimit
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, 100, nameof(StepLimit));
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, 100_000_000, nameof(StepLimit));
            field = value;
        }
    } = 20_000;

    /// <summary>
    /// In some schedules, the timers of .NET overtake running work, by at most this time in total. The limit of a blocking wait expires
    /// early only within a tenth of it, and a timer of the platform's clock never does. A longer stall than that tenth excuses a
    /// <see cref="TimeoutException"/>. A timeout of up to 60 times as much may overtake too, but then only a mistake counts. Default 1 s.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is negative.</exception>
    public TimeSpan LongestStall
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, TimeSpan.Zero, nameof(LongestStall));
            field = value;
        }
    } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Accepts work that the function has not awaited, if that work only ends, and needs no time for that. Default false.
    /// </summary>
    public bool AllowsCancelledLoops { get; init; }

    /// <summary>
    /// The names of known leaks that do not fail the test, as its message shows them. A <c>*</c> stands for any text. Default: none.
    /// </summary>
    /// <exception cref="ArgumentException">A name is blank, or would match every leak.</exception>
    public IReadOnlyList<string> Accept
    {
        get;
        init
        {
            RunFindings.Validate(value);
            field = value;
        }
    } = [];
}
