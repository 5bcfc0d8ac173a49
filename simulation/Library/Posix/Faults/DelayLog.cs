namespace SimGraph.Posix.Faults;

/// <summary>The latest periods in which faults have held something back.</summary>
internal sealed class DelayLog
{
    private const int PeriodsMax = 128;

    // Timeouts are chosen with a margin, so a delay of less than a tenth of a wait does not make it expire.
    private const int WaitPerDelay = 10;

    private readonly List<(FaultMark Fault, TimeSpan From, TimeSpan To)> _periods = [];

    public static bool Matters(TimeSpan delay, TimeSpan wait) => delay > TimeSpan.Zero && delay >= wait / WaitPerDelay;

    public void Add(FaultMark fault, TimeSpan from, TimeSpan to)
    {
        if (_periods is [.., var last] && last.Fault.Id == fault.Id && from <= last.To)
        {
            _periods[^1] = (fault, from < last.From ? from : last.From, to > last.To ? to : last.To);
            return;
        }

        if (_periods.Count == PeriodsMax)
        {
            _periods.RemoveAt(0);
        }

        _periods.Add((fault, from, to));
    }

    /// <summary>Adds a period that lasts until <see cref="End"/>.</summary>
    public void Begin(FaultMark fault, TimeSpan now) => Add(fault, now, TimeSpan.MaxValue);

    public void End(string kind, TimeSpan now)
    {
        for (int i = 0; i < _periods.Count; i++)
        {
            if (_periods[i].To > now && _periods[i].Fault.Kind == kind)
            {
                _periods[i] = _periods[i] with { To = now };
            }
        }
    }

    /// <summary>Returns the fault with the longest delay during a wait, if the delays together can have made it expire.</summary>
    public FaultMark? Explain(TimeSpan since, TimeSpan now)
    {
        FaultMark? worst = null;
        TimeSpan longest = default, total = default;
        foreach ((FaultMark fault, TimeSpan from, TimeSpan to) in _periods)
        {
            TimeSpan overlap = (to < now ? to : now) - (from > since ? from : since);
            if (overlap > TimeSpan.Zero)
            {
                total += overlap;
                (worst, longest) = overlap > longest ? (fault, overlap) : (worst, longest);
            }
        }

        return Matters(total, now - since) ? worst : null;
    }
}
