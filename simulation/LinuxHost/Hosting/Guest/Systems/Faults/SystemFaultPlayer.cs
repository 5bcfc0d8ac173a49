using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Plays the scripts and the drawn faults of a <see cref="HostedSystem"/>.</summary>
internal sealed class SystemFaultPlayer : IDisposable
{
    private readonly HostedPlan _plan;
    private readonly HostedSystem _system;
    private readonly World _world;
    private readonly TimeProvider _clock;
    private readonly FaultTranslation _translation;
    private readonly ClockFaults[] _clocks;
    private readonly SystemFaults _faults;
    private readonly SystemCallFaults _kernel;
    private readonly CallSurvey? _survey;
    private readonly OperatorActions _operator;
    private readonly CancellationTokenSource _healed = new();
    private readonly SortedSet<int> _begun = [];

    // The probes of the steps that a run may skip, and that this run has not executed yet.
    private readonly List<string> _pending = [];

    public SystemFaultPlayer(HostedPlan plan, World world, TimeProvider clock, SystemMachines machines, SystemCallFaults calls)
    {
        (_plan, _system, _world, _clock) = (plan, plan.System, world, clock);
        _kernel = calls;
        _faults = new SystemFaults(world, clock, machines, calls);
        _translation = new FaultTranslation(machines, plan.Unreliable, calls, Calls);
        _survey = plan.SurveysCalls ? new CallSurvey(machines, Calls) : null;
        _clocks = plan.HasClockFaults ? [.. machines.All.Select(machine => new ClockFaults(machine, _faults))] : [];
        _operator = new OperatorActions(world, clock, machines, _faults);
    }

    /// <summary>A recurring fault is skipped while this returns true.</summary>
    public required Func<bool> IsSuspended { get; init; }

    /// <summary>The positions in the plan of the faults that have begun.</summary>
    public IReadOnlyList<int> Begun => [.. _begun];

    public CallInjector Calls => _faults.Calls;

    public IReadOnlyList<ListedCall> ListedCalls => _survey?.Calls ?? [];

    private bool OmitsFaults => _healed.IsCancellationRequested || _world.OmitsFaults;

    /// <summary>Watches the calls of a new process if the run needs them, because decoding takes time.</summary>
    public void OnStart(MachineProgram program)
    {
        IEnumerable<HostedStep> steps = _system.Scripts.SelectMany(static script => script.Steps);
        if (_survey is not null
            || _plan.Faults.Any(static fault => NeedsCalls(fault.Kind, fault.Event))
            || steps.Any(static step => NeedsCalls(step.Fault, step.After?.Name)))
        {
            new CallClient(program, Calls, watch: null).TapConnections();
        }
    }

    public Task SkewClocksAsync() => Task.WhenAll(_clocks.Select(static clock => clock.SkewAsync()));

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
    public Task PlayDrawnFaultsAsync()
    {
        _survey?.Start();
        return Task.WhenAll([.. _plan.Faults.Select(PlayDrawnAsync), .. _clocks.Select(one => one.JumpAsync(_clock, _healed.Token))]);
    }

    /// <summary>Ends all faults for good. Scripts continue, but only with the steps of an operator.</summary>
    public void Heal()
    {
        _survey?.Stop();
        _healed.Cancel();
        _faults.Heal(static (_, _) => true);
    }

    /// <summary>Prints the steps that were not executed, because their time or event has not come.</summary>
    public void ReportSkippedSteps(IProgramOutput output) =>
        _pending.ForEach(step => output.Write(_world.Now, "world", isError: false, $"not executed: {step}"));

    public void Dispose() => _healed.Dispose();

    private static bool NeedsCalls(MachineFaultKind? kind, string? awaited) => FaultKinds.IsOfCall(kind) || awaited == CallEvent.Name;

    private static bool StrikesCall(MachineFaultKind? kind, string? awaited) =>
        FaultKinds.IsOfCall(kind) && CallEvent.IsAwaited(kind, awaited);

    private static bool LosesMessage(MachineFaultKind? kind, string? awaited) =>
        kind == MachineFaultKind.LoseInFlight && awaited is not null && ConnectionTurns.IsEvent(awaited);

    private async Task PlayScriptAsync(HostedScript script, int index, CancellationToken abandon)
    {
        Action[] executed = [.. script.Steps.Select((step, place) =>
        {
            bool mayBeMissed = step.After is not null || (step.Action == StepAction.Fault && script.Phase == ScriptPhase.Faults);
            bool runsOnlyAfterFailure = script.Steps.Take(place).Any(static earlier => earlier.EndsScriptOnSuccess);
            return mayBeMissed && !runsOnlyAfterFailure
                ? Expect($"{StepText.Place(_system, index, place)}: {StepText.Of(step)}")
                : static () => { };
        })];
        foreach ((int place, HostedStep step) in script.Steps.Index())
        {
            // The healing ends a script, unless an operator's step remains. No program runs between two steps without a delay.
            CancellationToken end = script.Steps.Skip(place).Any(OperatorActions.Includes) ? CancellationToken.None : _healed.Token;
            TimeSpan wait = step.Action == StepAction.Wait ? step.Duration ?? TimeSpan.Zero : TimeSpan.Zero;
            if (!await _faults.WaitAsync(step.Delay, end) || !await PlayStepAsync(step, executed[place], abandon)
                || !await _faults.WaitAsync(wait, end))
            {
                return;
            }

            if (step.EndsScriptOnSuccess && _operator.HaveSucceeded(_translation.MachinesOf(step.Targets)))
            {
                return;
            }
        }
    }

    /// <summary>Returns false if the wait for its event was abandoned.</summary>
    private async Task<bool> PlayStepAsync(HostedStep step, Action executed, CancellationToken abandon)
    {
        Machine[] targets = _translation.MachinesOf(step.Targets);
        if (step.After is not { } after)
        {
            await ActAsync(source: null);
            return true;
        }

        MachineFaultKind? fault = step.Action == StepAction.Fault ? step.Fault : null;
        Action? during = LosesMessage(fault, after.Name) ? Lose : StrikesCall(fault, after.Name) ? Strike : null;
        return await _translation.TriggerOf(after, fault, during)
            .PlayAsync(_clock, source => during is null ? ActAsync(source) : Task.CompletedTask, abandon);

        // The answer to a request is lost, unless the step names only its client.
        void Lose()
        {
            ConnectionTurns turns = _kernel.Sending!;
            LoseMessage(step, turns, turns.AwaitsAnswer && targets.Contains(turns.Client) && !targets.Contains(turns.Server), executed);
        }

        void Strike() => StrikeCall(step, fault!.Value, step.Duration, executed);

        Task ActAsync(Machine? source)
        {
            if (step.Action == StepAction.Fault)
            {
                return InjectAsync(_translation.FaultOf(step, source), executed);
            }

            executed();
            if (step.Action == StepAction.Heal)
            {
                _faults.HealScripted((kind, machine) => kind == (step.Fault ?? kind) && (targets is [] || targets.Contains(machine)));
            }

            return OperatorActions.Includes(step) ? _operator.ExecuteAsync(step, targets) : Task.CompletedTask;
        }
    }

    private Task PlayDrawnAsync(HostedFault fault, int index)
    {
        Action? during = LosesMessage(fault.Kind, fault.Event) ? Lose : StrikesCall(fault.Kind, fault.Event) ? Strike : null;
        bool recurs = fault.PauseMax > TimeSpan.Zero;
        FaultTrigger trigger = _translation.TriggerOf(fault, during);
        var random = new RandomMachineFaults(trigger.Machines[0], "hosted.fault");
        trigger = trigger with { NextPause = recurs ? () => random.DrawTime(fault.PauseMax) : null };
        return trigger.PlayAsync(_clock, ActAsync, _healed.Token);

        void OnBegin() => _begun.Add(index);

        void Lose() => LoseMessage(fault, _kernel.Sending!, _kernel.Sending!.AwaitsAnswer, OnBegin);

        void Strike() => StrikeCall(fault, fault.Kind!.Value, fault.Duration, OnBegin);

        Task ActAsync(Machine source)
        {
            if (during is not null || (recurs && IsSuspended()))
            {
                return Task.CompletedTask;
            }

            MachineFaultKind kind = fault.Kind ?? random.DrawKind();
            TimeSpan duration = recurs ? random.DrawTime(fault.Duration) : fault.Duration;
            if (kind != MachineFaultKind.Upgrade)
            {
                return InjectAsync(_translation.FaultOf(fault, kind, source) with { Duration = duration }, OnBegin);
            }

            OnBegin();
            Machine[] replicas = _translation.MachinesOf(fault.Machine.Split(HostedFault.Separator));
            return _operator.UpgradeAsync(fault, replicas, () => _faults.WaitAsync(duration, _healed.Token));
        }
    }

    private async Task InjectAsync(Fault fault, Action onBegin)
    {
        if (OmitsFaults)
        {
            return;
        }

        try
        {
            onBegin();
            await _faults.PlayAsync(fault, _healed.Token);
        }
        catch (OperationCanceledException) when (_healed.IsCancellationRequested)
        {
            // The healing ends the fault.
        }
    }

    private void StrikeCall(object source, MachineFaultKind kind, TimeSpan? duration, Action onBegin)
    {
        if (!OmitsFaults)
        {
            onBegin();
            bool canBeHealed = CallFault.Of(kind).Action == CallAction.Hold;
            _faults.Inject(new Fault(kind, [Calls.Sending!.Client], duration) { Source = source, IsDetached = !canBeHealed });
        }
    }

    private void LoseMessage(object source, ConnectionTurns turns, bool losesRequest, Action onBegin) => turns.Lose(losesRequest, () =>
    {
        if (OmitsFaults)
        {
            return false;
        }

        onBegin();
        SystemFaults.Report(source, MachineFaultKind.LoseInFlight, losesRequest ? turns.Client : turns.Server);
        return true;
    });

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
}
