using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>
/// Interrupts one kind of operation after each of its steps in turn. A pass takes the steps of one run. The next pass takes another run,
/// and gives each step the next kind of fault.
/// </summary>
internal sealed class SweptOperation
{
    private readonly Queue<(Sweep Sweep, long Cost)> _pass = new();
    private OfferedRun? _next;
    private int _passes;

    /// <summary>The expected scheduler steps of all its sweeps so far.</summary>
    public long Spent { get; private set; }

    public bool HasSweep => _pass.Count > 0 || _next is not null;

    /// <summary>Keeps the run for the next pass if it is the cheapest since the last pass began.</summary>
    /// <param name="seed">The seed of the run.</param>
    /// <param name="windows">What the run has reported.</param>
    /// <param name="points">The steps of the operation; at least one.</param>
    /// <param name="finalCost">The scheduler steps of the run after its faults.</param>
    public void Offer(ulong seed, RunWindows windows, IReadOnlyList<SweepPoint> points, long finalCost)
    {
        SweepFault[] faults =
            [.. SweepFault.All.Where(fault => fault.PriorityAt(SiteKind.Probe) > 0 && windows.Kinds.Contains(fault.Kind))];

        // The whole run counts, or late steps would always lose against early ones.
        long score = windows.LastStep + finalCost;
        if (faults.Length > 0 && (_next is null || score < _next.Score))
        {
            _next = new OfferedRun(seed, points, faults, finalCost, score);
        }
    }

    /// <summary>Returns the next sweep and its expected scheduler steps. Requires <see cref="HasSweep"/>.</summary>
    public (Sweep Sweep, long Cost) Take()
    {
        if (_pass.Count == 0)
        {
            BeginPass(_next!);
            _next = null;
        }

        Spent += _pass.Peek().Cost;
        return _pass.Dequeue();
    }

    private void BeginPass(OfferedRun run)
    {
        int turn = _passes++;
        foreach (SweepPoint point in run.Points)
        {
            (int earlierTries, int fault) = Math.DivRem(turn++, run.Faults.Length);
            var sweep = new Sweep(run.Seed, [run.Faults[fault].At(point, earlierTries)]);
            _pass.Enqueue((sweep, point.Step + run.FinalCost));
        }
    }

    private sealed record OfferedRun(ulong Seed, IReadOnlyList<SweepPoint> Points, SweepFault[] Faults, long FinalCost, long Score);
}
