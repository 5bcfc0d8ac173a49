// A swept fault is a trigger of the plan whose event is one site. Unlike other triggers, it has no task and no timer before it fires, so
// the run is step for step the one in which the site was seen. Afterwards, other faults are omitted and the final checks begin soon,
// because later restarts and elections often repair the damage.

using System.Globalization;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>Injects the swept faults of one run, and reports the points for further ones.</summary>
internal sealed class SweptFaults(World world)
{
    private const string EventPrefix = "site-";

    /// <summary>The time between the end of the last swept fault and the healing. A further sweep can use it.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StepsInterval = TimeSpan.FromMilliseconds(250);

    private readonly List<Armed> _armed = [];
    private readonly Dictionary<(Machine, ulong Operation), (TimeSpan At, ulong Count)> _latestSteps = [];
    private Watch? _watch;
    private Action? _endFaults;
    private long _firstStep = long.MaxValue;
    private long _latestStep = -1;

    public static string EventOf(ulong site) => string.Create(CultureInfo.InvariantCulture, $"{EventPrefix}{site:x16}");

    /// <summary>Returns null if the event is not a site.</summary>
    public static ulong? SiteOf(string name) => name.StartsWith(EventPrefix, StringComparison.Ordinal)
        && name.Length == EventPrefix.Length + 16
        && ulong.TryParse(name.AsSpan(EventPrefix.Length), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out ulong site)
            ? site : null;

    public bool OmitsFaultsIn(long step) => step > _firstStep && step != _latestStep;

    /// <summary>Reports the actions of these machines until the scope stops, if the run is part of a campaign with sweeps.</summary>
    public void Offer(IReadOnlyList<Machine> machines, IReadOnlyList<MachineFaultKind> kinds, TaskScope scope)
    {
        if (kinds.Count > 0 && world.Options.Windows is { Kinds.Count: 0 } windows)
        {
            windows.Begin(machines.Count, kinds);
            _watch = new Watch([.. machines], windows, world.Now, scope.Stopping);
            world.Trace.Triggers.Sweep = this;
        }
    }

    /// <summary>Injects a fault when one of the machines first reaches a site after a delay.</summary>
    public void Arm(
        ulong site, TimeSpan delay, IReadOnlyList<Machine> machines, TaskScope scope, Func<Machine, CancellationToken, Task> inject)
    {
        _armed.Add(new Armed(site, world.Now + delay, machines, scope, inject));
        world.Trace.Triggers.Sweep = this;
    }

    /// <summary>Waits for the end of the phase with faults, which swept faults and a limit of the steps bring forward.</summary>
    public Task WaitForEndAsync(TimeProvider clock, TimeSpan planned, long? stepsMax = null) =>
        _armed.Count == 0 && stepsMax is null ? clock.DelayAsync(planned, CancellationToken.None)
            : WaitForEarlyEndAsync(clock, planned, stepsMax);

    public void Observe(SimulatedTask task, ulong site, ulong action, SiteKind kind)
    {
        if (Reach(task.Incarnation.Machine, site, task.KindKey, kind) is { } point)
        {
            _watch!.Windows.Add(point, action);
        }
    }

    /// <summary>Reports that an operation is between two of its steps.</summary>
    public void ObserveStep(Machine machine, ulong operation)
    {
        // A trigger finds its step by the time, so steps at the same time need different sites.
        (TimeSpan at, ulong count) = _latestSteps.GetValueOrDefault((machine, operation));
        count = at == world.Now ? count + 1 : 1;
        _latestSteps[(machine, operation)] = (world.Now, count);
        if (Reach(machine, StableHash.Combine(operation, count), operation, SiteKind.Probe) is { } point)
        {
            _watch!.Windows.AddStep(point, operation);
        }
    }

    /// <summary>Fires the fault that waits for this site. Returns a point if a further sweep may use it.</summary>
    private SweepPoint? Reach(Machine machine, ulong site, ulong task, SiteKind kind)
    {
        if (world.Hold.IsActive)
        {
            return null;
        }

        for (int i = 0; i < _armed.Count; i++)
        {
            Armed armed = _armed[i];
            if (armed.Site == site && world.Now >= armed.From && armed.Machines.Contains(machine)
                && !armed.Scope.Stopping.IsCancellationRequested)
            {
                _armed.RemoveAt(i);
                Fire(armed, machine);
                return null;
            }
        }

        // Earlier points belong to the run that this one repeats.
        if (_armed.Count == 0 && _watch is { Stopping.IsCancellationRequested: false } watch
            && watch.Machines.IndexOf(machine) is >= 0 and int index)
        {
            return new SweepPoint(site, task, world.Now - watch.Start, world.Scheduler.Steps, index + 1, kind);
        }

        return null;
    }

    private void Fire(Armed armed, Machine machine) =>
        world.Scheduler.PostFirst(() => armed.Scope.Run("sweep", token => InjectAsync(armed, machine, token)));

    private async Task InjectAsync(Armed armed, Machine machine, CancellationToken cancellationToken)
    {
        long step = _latestStep = world.Scheduler.Steps;
        _firstStep = Math.Min(_firstStep, step);
        await armed.Inject(machine, cancellationToken);
        await world.Harness.Process!.Clock.DelayAsync(Aftermath, cancellationToken);
        if (step == _latestStep)
        {
            _endFaults?.Invoke();
        }
    }

    private async Task WaitForEarlyEndAsync(TimeProvider clock, TimeSpan planned, long? stepsMax)
    {
        using var early = new CancellationTokenSource();
        _endFaults = early.Cancel;
        TimeSpan end = world.Now + planned;
        TimeSpan interval = stepsMax is null ? planned : StepsInterval;
        bool continues = true;
        while (continues)
        {
            continues = await clock.TryDelayAsync(end - world.Now < interval ? end - world.Now : interval, early.Token)
                && world.Now < end && world.Scheduler.Steps < stepsMax;
        }

        _endFaults = null;
    }

    private sealed record Armed(
        ulong Site, TimeSpan From, IReadOnlyList<Machine> Machines, TaskScope Scope, Func<Machine, CancellationToken, Task> Inject);

    private sealed record Watch(List<Machine> Machines, RunWindows Windows, TimeSpan Start, CancellationToken Stopping);
}
