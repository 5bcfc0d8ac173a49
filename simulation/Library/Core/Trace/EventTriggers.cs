// Random faults hit frequent calls, and a list of events covers only the named ones, so a trigger can also aim at rare sites. It fires
// only at the 1st, 2nd, 4th, 8th, 16th and 32nd occurrence of a site, so frequent sites do not use up the faults. A hash selects the
// sites, not their order, so a trigger keeps its site when shrinking removes other faults. Rarity is counted within a run, because a seed
// must not depend on earlier runs.
//
// Two calls of one task to files of the same kind are one site, unless their previous calls differ. Stack traces would tell more sites
// apart, but they do not show the callers of a resumed async method.

using System.Globalization;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace;

/// <summary>Lets a scenario act directly after an event: before any other step, timer or delivery.</summary>
internal sealed class EventTriggers
{
    private const string DiskSitePrefix = "rare-disk-call-";
    private const string OtherSitePrefix = "rare-action-";
    private const ulong SitesPerSelected = 64;
    private const int RareCountMax = 32;

    private readonly List<Trigger> _armed = [];
    private readonly List<Trigger> _armedAtSites = [];
    private Dictionary<ulong, int>? _siteCounts;

    internal EventTriggers()
    {
    }

    internal bool CountsSites => _siteCounts is not null;

    internal bool IsArmed => _armed.Count > 0 || _siteCounts is not null || Sweep is not null;

    /// <summary>Receives every action of a task.</summary>
    internal SweptFaults? Sweep { get; set; }

    /// <summary>
    /// Returns the name of an event that occurs when a run reaches a site for the 1st, 2nd, 4th … 32nd time, for one in 64 sites. A site
    /// combines a kind of task with its current and previous action: for instance, a request handler that reads a table after a send.
    /// </summary>
    /// <param name="number">Selects the sites.</param>
    /// <param name="onDisk">True for sites where a disk call starts; false for probes and network calls.</param>
    public static string RareSite(int number, bool onDisk) =>
        string.Create(CultureInfo.InvariantCulture, $"{(onDisk ? DiskSitePrefix : OtherSitePrefix)}{number}");

    /// <summary>Waits for an event, and returns the machine on which it occurred. The caller continues as the next step.</summary>
    /// <param name="name">The name of a probe, a kind of event as the event log prints it, or a <see cref="RareSite"/>.</param>
    /// <param name="skip">The number of occurrences to ignore first.</param>
    /// <param name="machines">The machines whose events count.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task<Machine> WhenAsync(string name, int skip, IReadOnlyList<Machine> machines, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(skip);
        return WhenAsync(name, () => skip-- == 0, machines, cancellationToken);
    }

    /// <summary>Waits for an event at which a condition holds, and returns its machine. The caller continues as the next step.</summary>
    /// <param name="name">
    /// The name of a probe, a kind of event, a rare site, or an event that the scenario <see cref="Report">reports</see>.
    /// </param>
    /// <param name="condition">Called within the step of each such event, so it can cut a link before that step sends.</param>
    /// <param name="machines">The machines whose events count.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<Machine> WhenAsync(
        string name, Func<bool> condition, IReadOnlyList<Machine> machines, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return await TryWhenAsync(name, condition, machines, cancellationToken)
            ?? throw new TaskCanceledException(null, null, cancellationToken);
    }

    /// <summary>Reports a scenario-defined event on a machine.</summary>
    public void Report(Machine machine, string name)
    {
        foreach (Trigger trigger in _armed)
        {
            if (trigger.Name == name)
            {
                trigger.Count(machine);
            }
        }
    }

    /// <summary>Returns null if the wait is cancelled. Most triggers of a run never fire, and exceptions are slow.</summary>
    internal async Task<Machine?> TryWhenAsync(
        string name, Func<bool> condition, IReadOnlyList<Machine> machines, CancellationToken cancellationToken)
    {
        var trigger = new Trigger(name, condition, machines);
        List<Trigger> armed = IsSite(name) ? _armedAtSites : _armed;
        Expect(name);
        armed.Add(trigger);
        await using CancellationTokenRegistration registration = cancellationToken.Register(() => trigger.Fired.TrySetResult(null));
        Machine? machine = await trigger.Fired.Task;
        armed.Remove(trigger);
        return machine;
    }

    /// <summary>Calls an action during each such event, and takes no step. Returns the action that ends this.</summary>
    internal Action Listen(string name, Action observe, IReadOnlyList<Machine> machines)
    {
        var trigger = new Trigger(name, Notify, machines);
        _armed.Add(trigger);
        return () => _armed.Remove(trigger);

        bool Notify()
        {
            observe();
            return false;
        }
    }

    /// <summary>
    /// Announces a future trigger. Sites are counted from now on, so that a site that is frequent meanwhile is not treated as rare.
    /// </summary>
    internal void Expect(string name) => _siteCounts ??= IsSite(name) ? [] : null;

    internal void Observe(Machine machine, TraceKind kind)
    {
        foreach (Trigger trigger in _armed)
        {
            if (trigger.Kind == kind)
            {
                trigger.Count(machine);
            }
        }

        // Random faults and disk completions are not actions of the task.
        if (kind is TraceKind.Send or TraceKind.Connect or TraceKind.Close or TraceKind.Listen)
        {
            ObserveSite(machine, onDisk: false, (ulong)kind, string.Empty);
        }
    }

    internal void Observe(Machine machine, string probe)
    {
        Report(machine, probe);
        if (OperationSteps.IsStep(probe))
        {
            Sweep?.ObserveStep(machine, StableHash.Of(probe));
        }
        else
        {
            ObserveSite(machine, onDisk: false, action: 0, probe);
        }
    }

    /// <summary>
    /// Records an action of the running task. Digits in names are ignored, so that all log segments or all peers are one site.
    /// </summary>
    internal void ObserveSite(Machine machine, bool onDisk, ulong action, string target)
    {
        if ((_siteCounts is null && Sweep is null) || machine.World.Scheduler.Current is not { } task)
        {
            return;
        }

        ulong current = StableHash.Combine(StableHash.OfLetters(target), action);
        ulong SiteAfter(ulong previous) => StableHash.Combine(StableHash.Combine(task.KindKey, previous), current);

        ulong swept = SiteAfter(task.LastAction);
        task.LastAction = current;
        Sweep?.Observe(task, swept, current, KindOf(onDisk, action));
        if (_siteCounts is null)
        {
            return;
        }

        // Only some runs of a seed are watched for sweeps, so a trigger must not depend on an action that only a sweep has seen.
        ulong site = SiteAfter(task.LastCountedAction);
        task.LastCountedAction = current;
        int count = ++CollectionsMarshal.GetValueRefOrAddDefault(_siteCounts, site, out _);
        if (count > RareCountMax || !int.IsPow2(count))
        {
            return;
        }

        foreach (Trigger trigger in _armedAtSites)
        {
            if (trigger.IsOnDisk == onDisk && StableHash.Combine(site, trigger.Key) % SitesPerSelected == 0)
            {
                trigger.Count(task.Incarnation.Machine);
            }
        }
    }

    // The action of a probe is zero, and that of a disk call is odd if the call changes something.
    private static SiteKind KindOf(bool onDisk, ulong action) =>
        onDisk ? action % 2 == 1 ? SiteKind.DiskChange : SiteKind.DiskRead : action == 0 ? SiteKind.Probe : SiteKind.NetworkCall;

    private static bool IsSite(string name) =>
        name.StartsWith(DiskSitePrefix, StringComparison.Ordinal) || name.StartsWith(OtherSitePrefix, StringComparison.Ordinal);

    private sealed class Trigger(string name, Func<bool> condition, IReadOnlyList<Machine> machines)
    {
        private readonly SimulatedTask? _owner = SynchronizationContext.Current as SimulatedTask;

        public string Name => name;

        public ulong Key { get; } = StableHash.Of(name);

        public bool IsOnDisk { get; } = name.StartsWith(DiskSitePrefix, StringComparison.Ordinal);

        public TraceKind? Kind { get; } =
            Array.FindAll(Enum.GetValues<TraceKind>(), kind => EventLine.NameOf(kind) == name) is [var found] ? found : null;

        public TaskCompletionSource<Machine?> Fired { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Count(Machine machine)
        {
            if (!Fired.Task.IsCompleted && machines.Contains(machine) && !machine.World.Hold.Holds(_owner) && condition())
            {
                machine.World.Scheduler.WakeFirst(Fired, machine);
            }
        }
    }
}
