// A run does not know what is rare in the campaign, because its result must depend only on its seed. So it keeps one occurrence of each
// site, and the actions that follow the first hits of each probe. SweepPlanner decides which of them are worth a sweep.

using System.Runtime.InteropServices;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>Collects the points of one run at which a sweep can inject a fault.</summary>
/// <param name="seed">Selects whether the first, second or fourth occurrence of each site is kept.</param>
internal sealed class RunWindows(ulong seed)
{
    private const int WindowActions = 40;
    private const int WindowsPerProbe = 2;
    private const int SitesMax = 10_000;

    private readonly int _keptOccurrence = 1 << (int)(seed % 3);
    private readonly Dictionary<ulong, (int Hits, SweepPoint Point)> _sites = [];
    private readonly Dictionary<ulong, int> _probes = [];
    private readonly List<Window> _windows = [];
    private readonly Dictionary<ulong, OperationSteps> _operations = [];
    private Actions[] _machines = [];

    /// <summary>The faults that the scenario allows in this run.</summary>
    public IReadOnlyList<MachineFaultKind> Kinds { get; private set; } = [];

    /// <summary>The step of the last action before the faults ended.</summary>
    public long LastStep { get; private set; }

    public IEnumerable<(int Hits, SweepPoint Point)> Sites => _sites.Values;

    /// <summary>The number of hits of each probe.</summary>
    public IReadOnlyDictionary<ulong, int> Probes => _probes;

    /// <summary>In the order of time.</summary>
    public IReadOnlyList<Window> Windows => _windows;

    /// <summary>The operations with several steps, by their probes.</summary>
    public IReadOnlyDictionary<ulong, OperationSteps> Operations => _operations;

    public void Begin(int machines, IReadOnlyList<MachineFaultKind> kinds)
    {
        _machines = [.. Enumerable.Range(0, machines).Select(static _ => new Actions())];
        Kinds = kinds;
    }

    /// <param name="point">An action of a task.</param>
    /// <param name="action">Identifies the action alone, without its task.</param>
    public void Add(in SweepPoint point, ulong action)
    {
        LastStep = point.Step;
        if (_sites.Count >= SitesMax)
        {
            return;
        }

        ref (int Hits, SweepPoint Point) site = ref CollectionsMarshal.GetValueRefOrAddDefault(_sites, point.Site, out bool isKnown);
        if (++site.Hits == _keptOccurrence || !isKnown)
        {
            site.Point = point;
        }

        Actions machine = _machines[point.Machine - 1];
        if (point.Kind == SiteKind.Probe && ++CollectionsMarshal.GetValueRefOrAddDefault(_probes, action, out _) <= WindowsPerProbe)
        {
            _windows.Add(new Window(action, point.Machine, machine.Points.Count));
            machine.End = machine.Points.Count + WindowActions;
        }

        if (machine.Points.Count < machine.End)
        {
            machine.Points.Add(point);
        }
    }

    public void AddStep(in SweepPoint point, ulong operation)
    {
        LastStep = point.Step;
        if (_operations.Count < SitesMax)
        {
            ref OperationSteps? steps = ref CollectionsMarshal.GetValueRefOrAddDefault(_operations, operation, out _);
            steps ??= new OperationSteps(seed);
            steps.Add(point);
        }
    }

    public ReadOnlySpan<SweepPoint> PointsOf(Window window)
    {
        Span<SweepPoint> rest = CollectionsMarshal.AsSpan(_machines[window.Machine - 1].Points)[window.First..];
        return rest[..Math.Min(rest.Length, WindowActions)];
    }

    /// <summary>A hit of a probe, and the following actions on its machine.</summary>
    internal readonly record struct Window(ulong Probe, int Machine, int First);

    private sealed class Actions
    {
        public List<SweepPoint> Points { get; } = [];

        public int End { get; set; }
    }
}
