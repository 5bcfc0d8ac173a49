using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>A site, alone or after one probe, and the run in which sweeps reach it.</summary>
/// <param name="site">The counts of the site.</param>
/// <param name="probe">The counts of the probe; null for the site alone.</param>
/// <param name="procedure">The counts of the probe, or else of the kind of task.</param>
internal sealed class SweepCandidate(SweepTally site, SweepTally? probe, SweepTally procedure)
{
    /// <summary>A procedure's priority halves after this many sweeps, so that one long procedure does not use up the time.</summary>
    private const double SweepsPerProcedure = 8;

    /// <summary>Many sites are rare only because two unrelated actions met, so a site alone counts as more frequent than it is.</summary>
    private const double SiteFactor = 2;

    /// <summary>Added to each count, because one hit or five in a short campaign say little about which is rarer.</summary>
    private const double HitsAssumed = 8;

    private readonly int[] _tries = new int[SweepFault.All.Length];
    private double _cost = double.MaxValue;
    private int _triesInRun;

    /// <summary>The run that reaches the site.</summary>
    public Sweep Run { get; private set; } = null!;

    public SweepPoint Point { get; private set; }

    /// <summary>The expected steps of a sweep.</summary>
    public long Steps { get; private set; }

    public ulong? Probe => probe?.Key;

    /// <summary>Bits for the entries of <see cref="SweepFault.All"/> that the run allows, and that were not tried in it.</summary>
    public int Untried { get; private set; }

    /// <summary>Replaces the run if the new one is cheaper. Each try raises the cost of the present one, to vary the state.</summary>
    public void Offer(Sweep run, in SweepPoint point, long steps, double factor, int allowed)
    {
        double cost = Math.Sqrt(steps) * factor;
        for (int fault = 0; fault < _tries.Length; fault++)
        {
            allowed &= SweepFault.All[fault].PriorityAt(point.Kind) > 0 ? -1 : ~(1 << fault);
        }

        // Some runs allow more faults than others.
        if (allowed != 0 && cost * Lowest(allowed, point.Kind).Score < _cost * (1 + _triesInRun) * Lowest(Untried, point.Kind).Score)
        {
            (Run, Point, Steps, Untried, _cost, _triesInRun) = (run, point, steps, allowed, cost, 0);
        }
    }

    /// <summary>Returns the fault to try next, and its score. The lowest score of all candidates is tried first.</summary>
    public (int Fault, double Score) Next(long runs)
    {
        // After a rare probe, the sites that also occur all the time are usually not part of its procedure.
        double frequency = probe is null ? SiteFactor * (site.Hits + HitsAssumed)
            : (probe.Hits + HitsAssumed) * (1 + ((double)site.Hits / runs));
        (int fault, double score) = Lowest(Untried, Point.Kind);
        return (fault, score * _cost * Math.Sqrt(frequency) * (1 + (procedure.Sweeps / SweepsPerProcedure)));
    }

    /// <summary>Counts a try, and returns the number of earlier ones with this fault.</summary>
    public int Take(int fault)
    {
        Untried &= ~(1 << fault);
        _triesInRun++;
        procedure.Sweeps++;
        site.Tries[fault]++;
        return _tries[fault]++;
    }

    /// <summary>A fault that was tried here before is almost equivalent, so it waits until little else is left.</summary>
    private (int Fault, double Score) Lowest(int faults, SiteKind kind)
    {
        (int Fault, double Score) lowest = (-1, double.PositiveInfinity);
        for (int fault = 0; fault < _tries.Length; fault++)
        {
            double repeats = 1 + _tries[fault];
            double score = SweepFault.All[fault].PriorityAt(kind) * repeats * repeats * (1 + site.Tries[fault]);
            lowest = (faults >> fault & 1) == 1 && score < lowest.Score ? (fault, score) : lowest;
        }

        return lowest;
    }
}
