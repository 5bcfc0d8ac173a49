// A drawn fault is played as a script with one step, so both have the same triggers and the same effects.

using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Faults;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Systems;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Faults;

/// <summary>Plays the scripts and the drawn faults of a <see cref="HostedSystem"/>.</summary>
internal sealed class SystemFaultPlayer : IDisposable
{
    private readonly HostedPlan _plan;
    private readonly HostedSystem _system;
    private readonly World _world;
    private readonly TimeProvider _clock;
    private readonly SystemMachines _machines;
    private readonly SystemCallFaults _calls;
    private readonly SystemFaults _faults;
    private readonly OperatorActions _operator;
    private readonly CancellationTokenSource _healed = new();

    // The probes of the steps that a run may skip, and that this run has not executed yet.
    private readonly List<string> _pending = [];

    public SystemFaultPlayer(HostedPlan plan, World world, TimeProvider clock, SystemMachines machines, SystemCallFaults calls)
    {
        (_plan, _system, _world, _clock, _machines, _calls) = (plan, plan.System, world, clock, machines, calls);
        _faults = new SystemFaults(_system, world, clock, machines, calls);
        _operator = new OperatorActions(world, clock, machines, _faults);
    }

    /// <summary>A recurring fault is skipped while this returns true.</summary>
    public required Func<bool> IsSuspended { get; init; }

    private List<Machine> Skewed => _plan.HasClockFaults ? [.. _machines.All] : [];

    public void SkewClocks() => Skewed.ForEach(ClockFaults.Skew);

    /// <summary>Plays the scripts of a phase at the same time.</summary>
    /// <param name="phase">Selects the scripts.</param>
    /// <param name="abandon">Ends the scripts that wait for an event, now or later.</param>
    public async Task PlayScriptsAsync(ScriptPhase phase, CancellationToken abandon)
    {
        await Task.WhenAll(_system.Scripts.Index().Where(script => script.Item.Phase == phase)
            .Select(script => PlayScriptAsync(script.Item, script.Index, abandon)));
        if (phase == ScriptPhase.Setup)
        {
            // All services start next, including those that the setup has left off.
            _faults.HealScripted(static (kind, _) => FaultKinds.KeepsOff(kind));
        }
    }

    /// <summary>Plays the faults of the plan. The task ends soon after <see cref="Heal"/>.</summary>
    public Task PlayDrawnFaultsAsync() => Task.WhenAll(_plan.Faults.Select(RepeatAsync)
        .Concat(Skewed.Select(machine => IgnoreCancellationAsync(() => ClockFaults.JumpAsync(machine, _clock, _healed.Token)))));

    /// <summary>Ends all faults for good. Scripts continue, but only with the steps of an operator.</summary>
    public void Heal()
    {
        _healed.Cancel();
        _faults.HealAll();
    }

    /// <summary>Prints the steps that were not executed, because their time or event has not come.</summary>
    public void ReportSkippedSteps(IProgramOutput output) =>
        _pending.ForEach(step => output.Write(_world.Now, "world", isError: false, $"not executed: {step}"));

    public void Dispose() => _healed.Dispose();

    private static async Task IgnoreCancellationAsync(Func<Task> play)
    {
        try
        {
            await play();
        }
        catch (OperationCanceledException)
        {
            // The faults have ended.
        }
    }

    private Task PlayScriptAsync(HostedScript script, int index, CancellationToken abandon) => IgnoreCancellationAsync(async () =>
    {
        Action[] executed = [.. script.Steps.Select((step, place) =>
            step.After is not null || (step.Action == StepAction.Fault && script.Phase == ScriptPhase.Faults)
                ? Expect($"{StepText.Place(_system, index, place)}: {StepText.Of(step)}") : static () => { })];
        foreach ((int place, HostedStep step) in script.Steps.Index())
        {
            // The healing ends a script, unless an operator's step remains.
            CancellationToken end = script.Steps.Skip(place).Any(OperatorActions.Includes) ? CancellationToken.None : _healed.Token;
            await DelayAsync(step.Delay, end);
            await PlayStepAsync(step, isScripted: true, executed[place], abandon);
            await DelayAsync(step.Action == StepAction.Wait ? step.Duration ?? TimeSpan.Zero : TimeSpan.Zero, end);
        }
    });

    private Task RepeatAsync(HostedFault fault) => fault.PauseMax <= TimeSpan.Zero ? PlayDrawnAsync(fault) : IgnoreCancellationAsync(async () =>
    {
        await DelayAsync(fault.From, _healed.Token);
        while (true)
        {
            await DelayAsync(DrawTime(fault.PauseMax), _healed.Token);
            if (!IsSuspended())
            {
                await PlayDrawnAsync(fault with { From = TimeSpan.Zero, Duration = DrawTime(fault.Duration) });
            }
        }

        TimeSpan DrawTime(TimeSpan max) => TimeSpan.FromMilliseconds(1 + Draw("hosted.fault.time", fault, max.TotalMilliseconds));
    });

    private int Draw(string site, HostedFault fault, double bound) =>
        (int)_world.Choose(_world.Site(site), MachinesOf(fault.Machine.Split(HostedFault.Separator))[0], (uint)Math.Max(1, bound));

    private Task PlayDrawnAsync(HostedFault fault) => IgnoreCancellationAsync(async () =>
    {
        MachineFaultKind kind = fault.Kind ?? RandomMachineFaults.Kinds[Draw("hosted.fault", fault, RandomMachineFaults.Kinds.Count)];
        string[] names = fault.Machine.Split(HostedFault.Separator);
        HostedEvent? after = fault.Event is null ? null : new HostedEvent(fault.Event, names[0]) { Number = fault.Skip + 1 };
        await DelayAsync(fault.From, _healed.Token);
        if (kind == MachineFaultKind.Upgrade)
        {
            await (after is null ? Task.CompletedTask : WhenAsync(after, onMessage: null, _healed.Token));
            await _operator.UpgradeAsync(
                new HostedStep(StepAction.Upgrade, names) { After = after }, MachinesOf(names),
                () => IgnoreCancellationAsync(() => DelayAsync(fault.Duration, _healed.Token)));
            return;
        }

        string[] targets = FaultKinds.AffectsAll(kind) ? [.. ServiceMachines().Select(NameOf).Intersect(_plan.Unreliable)]
            : after is null || names.Length > 1 ? names : [];
        var step = new HostedStep(StepAction.Fault, targets)
        {
            Fault = kind,
            After = after,
            Others = fault.Other is null ? [] : [fault.Other],
            Duration = fault.Duration,
            Amount = fault.Amount,
        };
        if (targets.Length > 0 || !FaultKinds.AffectsAll(kind))
        {
            await PlayStepAsync(step, isScripted: false, static () => { }, _healed.Token);
        }

        static string NameOf(Machine machine) => machine.Name;
    });

    private async Task PlayStepAsync(HostedStep step, bool isScripted, Action executed, CancellationToken abandon)
    {
        IReadOnlyList<Machine> targets = MachinesOf(step.Targets);
        if (step is { Action: StepAction.Fault, Fault: MachineFaultKind.LoseInFlight, After: { } message }
            && ConnectionTurns.IsEvent(message.Name))
        {
            await WhenAsync(message, turns => LoseMessage(step, targets, turns, executed), abandon);
            return;
        }

        Machine? source = step.After is { } after ? await WhenAsync(after, onMessage: null, abandon) : null;
        if (step.Action == StepAction.Fault && (_healed.IsCancellationRequested || _world.OmitsFaults))
        {
            return;
        }

        executed();
        if (OperatorActions.Includes(step))
        {
            await _operator.ExecuteAsync(step, targets);
        }
        else if (step.Action == StepAction.Heal)
        {
            _faults.HealScripted((kind, machine) => kind == (step.Fault ?? kind) && (targets is [] || targets.Contains(machine)));
        }
        else if (step.Action == StepAction.Fault)
        {
            targets = targets is not [] ? targets : FaultKinds.AffectsAll(step.Fault!.Value) ? [.. ServiceMachines()] : [source!];
            await IgnoreCancellationAsync(() => _faults.InjectAsync(step, targets, isScripted, _healed.Token));
        }
    }

    // The answer to a request is lost, unless the step names only its client.
    private void LoseMessage(HostedStep step, IReadOnlyList<Machine> targets, ConnectionTurns turns, Action executed)
    {
        bool losesRequest = turns.AwaitsAnswer && targets.Contains(turns.Client) && !targets.Contains(turns.Server);
        turns.Lose(losesRequest, () =>
        {
            bool isLost = !_healed.IsCancellationRequested && !_world.OmitsFaults;
            if (isLost)
            {
                executed();
                SystemFaults.Report(step, MachineFaultKind.LoseInFlight, losesRequest ? turns.Client : turns.Server);
            }

            return isLost;
        });
    }

    /// <summary>Waits for an event, and returns its machine.</summary>
    /// <param name="awaited">The event.</param>
    /// <param name="onMessage">Called during a request or answer, before its bytes can arrive.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    private Task<Machine> WhenAsync(HostedEvent awaited, Action<ConnectionTurns>? onMessage, CancellationToken cancellationToken)
    {
        IReadOnlyList<Machine> receivers = awaited.To is null ? _machines.All : _machines.Of(awaited.To);
        bool isMessage = ConnectionTurns.IsEvent(awaited.Name);
        int left = awaited.Number;
        return _world.Trace.Triggers.WhenAsync(awaited.Name, IsAwaited, _machines.Of(awaited.Service), cancellationToken);

        bool IsAwaited()
        {
            if ((isMessage && !receivers.Contains(_calls.Sending?.Receiver)) || --left > 0)
            {
                return false;
            }

            _calls.HasTriggered = true;
            onMessage?.Invoke(_calls.Sending!);
            return true;
        }
    }

    // No time passes between two steps without a delay, and no program runs.
    private async Task DelayAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (time > TimeSpan.Zero)
        {
            await _clock.DelayAsync(time, cancellationToken);
        }
    }

    /// <summary>Adds a probe that has not been hit, and returns the action that hits it.</summary>
    private Action Expect(string probe)
    {
        _pending.Add(probe);
        _world.Probes.Count(probe, ProbeKind.Sometimes, hit: false);
        return () =>
        {
            _pending.Remove(probe);
            _world.Probes.Count(probe, ProbeKind.Sometimes, hit: true);
        };
    }

    private Machine[] MachinesOf(IEnumerable<string> names) => [.. names.SelectMany(_machines.Of).Distinct()];

    private IEnumerable<Machine> ServiceMachines() =>
        _machines.All.Where(machine => !SystemPlan.IsTest(_system, _machines.ServiceOf(machine)));
}
