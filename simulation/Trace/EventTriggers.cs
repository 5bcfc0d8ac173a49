using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace;

/// <summary>Lets a scenario act directly after an event: before any other step, timer or delivery.</summary>
public sealed class EventTriggers
{
    private readonly List<Trigger> _armed = [];

    internal EventTriggers()
    {
    }

    internal bool IsArmed => _armed.Count > 0;

    /// <summary>Waits for an event, and returns the machine on which it occurred. The caller continues as the next step.</summary>
    /// <param name="name">The name of a probe, or a kind of event as the event log prints it.</param>
    /// <param name="skip">How many occurrences pass first.</param>
    /// <param name="machines">Those whose events count.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<Machine> WhenAsync(string name, int skip, IReadOnlyList<Machine> machines, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentOutOfRangeException.ThrowIfNegative(skip);
        ArgumentNullException.ThrowIfNull(machines);
        var trigger = new Trigger(name, machines) { Skip = skip };
        _armed.Add(trigger);
        try
        {
            await using CancellationTokenRegistration registration =
                cancellationToken.Register(() => trigger.Fired.TrySetCanceled(cancellationToken));
            return await trigger.Fired.Task;
        }
        finally
        {
            _armed.Remove(trigger);
        }
    }

    internal void Observe(Machine machine, TraceKind kind)
    {
        foreach (Trigger trigger in _armed)
        {
            if (trigger.Kind == kind)
            {
                trigger.Count(machine);
            }
        }
    }

    internal void Observe(Machine machine, string probe)
    {
        foreach (Trigger trigger in _armed)
        {
            if (trigger.Name == probe)
            {
                trigger.Count(machine);
            }
        }
    }

    private sealed class Trigger(string name, IReadOnlyList<Machine> machines)
    {
        public string Name => name;

        public TraceKind? Kind { get; } =
            Array.FindAll(Enum.GetValues<TraceKind>(), kind => EventLine.NameOf(kind) == name) is [var found] ? found : null;

        public int Skip { get; set; }

        public TaskCompletionSource<Machine> Fired { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Count(Machine machine)
        {
            if (machines.Contains(machine) && Skip-- == 0)
            {
                machine.World.Scheduler.WakeFirst(Fired, machine);
            }
        }
    }
}
