namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>
/// Decides how many work items of a process may run at once, by the rules of the runtime's thread pool. Threads that block in
/// <see cref="Task.Wait()"/> are replaced at once, up to one per processor, and then with growing delays. For any other shortage, the pool
/// adds two threads per second.
/// </summary>
/// <param name="processors">The number of processors, which is also the default minimum.</param>
/// <param name="isBounded">False if the pool has up to <see cref="ThreadsAtOnce"/> threads without a delay.</param>
internal sealed class PoolSize(int processors, bool isBounded)
{
    public const int ThreadsMax = short.MaxValue;
    private const int DefaultPortsMax = 1_000;
    private const int StarvationMilliseconds = 500;
    private const int BlockingStepMilliseconds = 25;
    private const int BlockingMillisecondsMax = 250;

    private readonly int _processors = processors;
    private bool _isMinForced;
    private bool _isMaxForced;
    private int _afterStarvation;
    private int _afterInjection;

    /// <summary>The runtime only stores and validates the limits for completion ports.</summary>
    public (int Workers, int Ports) Min { get; private set; } = (Math.Min(processors, ThreadsMax), 1);

    public (int Workers, int Ports) Max { get; private set; } = (ThreadsMax, DefaultPortsMax);

    /// <summary>The number of workers that are blocked in <see cref="Task.Wait()"/>.</summary>
    public int Blocked { get; set; }

    /// <summary>Above 80 % of its memory limit, the runtime treats blocked threads like any other shortage.</summary>
    public bool IsLowOnMemory { get; init; }

    /// <summary>Beyond this number and its minimum, a pool that is not bounded also adds only two threads per second.</summary>
    public int ThreadsAtOnce { get; init; } = ThreadsMax;

    /// <summary>The number of work items that may run at once.</summary>
    public int Goal => isBounded
        ? Math.Min(Max.Workers, Math.Max(_afterStarvation, Math.Min(Wanted, Math.Max(WithoutDelay, _afterInjection))))
        : Math.Min(Max.Workers, Math.Max(_afterStarvation, Math.Max(Min.Workers, ThreadsAtOnce)));

    private int WithoutDelay => Min.Workers + _processors;

    private int Wanted => Min.Workers + (IsLowOnMemory ? 0 : Blocked);

    private bool ReplacesBlocked => Goal < Wanted;

    /// <summary>Applies the limits of the runtime configuration, which the program cannot change. Zero means no such limit.</summary>
    public void Force(int min, int max)
    {
        if (min > 0 && max > 0 && min > max)
        {
            return;
        }

        (_isMinForced, _isMaxForced) = (min > 0, max > 0);
        Min = (_isMinForced ? Math.Min(min, ThreadsMax) : Min.Workers, Min.Ports);
        Max = (_isMaxForced ? Math.Clamp(max, Min.Workers, ThreadsMax) : Max.Workers, Max.Ports);
    }

    public bool TrySetMin(int workers, int ports)
    {
        if (workers < 0 || ports < 0 || workers > Max.Workers || ports > Max.Ports || (_isMinForced && workers != Min.Workers))
        {
            return false;
        }

        Min = (Math.Max(1, workers), Math.Max(1, ports));
        return true;
    }

    public bool TrySetMax(int workers, int ports)
    {
        if (workers < Min.Workers || ports < Min.Ports || (_isMaxForced && workers != Max.Workers))
        {
            return false;
        }

        Max = (Math.Min(workers, ThreadsMax), Math.Min(ports, ThreadsMax));
        return true;
    }

    /// <summary>Returns the milliseconds after which <see cref="Inject"/> is due, or null if the pool does not grow.</summary>
    /// <param name="isStarved">Whether work is waiting for a thread.</param>
    public int? InjectionDelay(bool isStarved) =>
        Goal == Max.Workers ? null
        : ReplacesBlocked ? Math.Min(BlockingMillisecondsMax, BlockingStepMilliseconds * (1 + ((Goal - WithoutDelay) / _processors)))
        : isStarved ? StarvationMilliseconds
        : null;

    /// <summary>Allows one more thread.</summary>
    public void Inject()
    {
        int goal = Goal + 1;
        _afterStarvation = ReplacesBlocked ? _afterStarvation : goal;
        _afterInjection = Math.Max(_afterInjection, goal);
    }
}
