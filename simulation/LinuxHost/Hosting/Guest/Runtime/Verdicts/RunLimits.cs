using System.Globalization;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>
/// Decides when a run has used too much real time. It counts CPU time and samples, never the wall clock, so a busy or suspended machine
/// cannot exceed a limit.
/// </summary>
/// <param name="limit">The CPU time that one step may take.</param>
/// <param name="start">The CPU time of the process when the run starts.</param>
internal sealed class RunLimits(TimeSpan limit, TimeSpan start)
{
    public const string Hint = "`--run-limit` raises the limit";
    public static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(100);

    private const int BlockedFactor = 5;
    private const int ShortFactor = 2;
    private const int TotalFactor = 10;
    private static readonly TimeSpan TotalMin = TimeSpan.FromMinutes(10);

    // A process that uses less CPU time between two samples is blocked, or starved.
    private static readonly TimeSpan IdleCpuMax = TimeSpan.FromMilliseconds(1);

    private TimeSpan _start = start;
    private long _steps;
    private TimeSpan _cpu = start;
    private TimeSpan _cpuAtProgress = start;
    private TimeSpan _blocked;

    /// <summary>Whether the run is a single test. Its total must still cover the first compiling of its code.</summary>
    public bool IsShort { get; init; }

    /// <summary>Says why the current step must be ended; null while it may continue.</summary>
    public string? StuckReason =>
        _cpu - _cpuAtProgress > limit ? $"has computed for {Seconds(limit)} of CPU time without waiting for anything"
        : _blocked / BlockedFactor > limit ? $"has been blocked outside the simulator, as in native code, for {Seconds(_blocked)}"
        : null;

    /// <summary>Says why the whole run must be ended; null while it may continue.</summary>
    public string? Overrun => (IsShort ? Total / ShortFactor > limit : Total > TotalMin && Total / TotalFactor > limit)
        ? $"still makes progress, but has not ended after {Seconds(IsShort ? limit * ShortFactor : Total)} of CPU time"
        : null;

    /// <summary>Whether a thread only waits for a processor. It may allocate, so it is asked only before a verdict.</summary>
    public Func<bool> IsStarved { get; init; } = static () => false;

    private TimeSpan Total => _cpu - _start;

    /// <summary>Called once per <see cref="SampleInterval"/>. Does not allocate.</summary>
    /// <param name="steps">The steps of the run so far.</param>
    /// <param name="cpu">The CPU time of the process.</param>
    /// <param name="waitsForParent">Whether the process is reading from or writing to its parent, which may take any time.</param>
    /// <param name="isLoading">Whether an assembly is being rewritten. If that were ended, each later run would begin it again.</param>
    public void Sample(long steps, TimeSpan cpu, bool waitsForParent, bool isLoading = false)
    {
        if (isLoading)
        {
            _start += cpu - _cpu;
        }

        if (steps != _steps)
        {
            (_steps, _cpuAtProgress, _blocked) = (steps, cpu, TimeSpan.Zero);
        }
        else if (cpu - _cpu < IdleCpuMax ? waitsForParent : isLoading)
        {
            // The sampling itself uses CPU time.
            _cpuAtProgress += cpu - _cpu;
        }
        else if (cpu - _cpu < IdleCpuMax)
        {
            _blocked += SampleInterval;
            if (_blocked / BlockedFactor > limit && IsStarved())
            {
                _blocked /= 2;
            }
        }

        _cpu = cpu;
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.#} s");
}
