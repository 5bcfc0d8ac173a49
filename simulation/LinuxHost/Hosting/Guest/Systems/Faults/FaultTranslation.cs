using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Translates <see cref="HostedFault"/> and <see cref="HostedStep"/> into triggers and faults of a running system.</summary>
internal sealed class FaultTranslation(
    SystemMachines machines, IReadOnlyList<string> unreliable, SystemCallFaults calls, CallInjector injector)
{
    public Machine[] MachinesOf(IEnumerable<string> names) => [.. names.SelectMany(machines.Of).Distinct()];

    /// <param name="awaited">The event.</param>
    /// <param name="kind">The fault that follows it, if any.</param>
    /// <param name="during">Called during the event, before the bytes of its message can arrive.</param>
    public FaultTrigger TriggerOf(HostedEvent awaited, MachineFaultKind? kind, Action? during)
    {
        var trigger = new FaultTrigger(machines.Of(awaited.Service))
        {
            Event = awaited.Name,
            Skip = awaited.Number - 1,
            Matches = ConnectionTurns.IsEvent(awaited.Name) ? ConditionOf(awaited) : null,
            Fired = () =>
            {
                calls.HasTriggered = true;
                during?.Invoke();
            },
        };
        bool awaitsCall = CallEvent.IsAwaited(kind, awaited.Name);
        return awaitsCall ? trigger with { Event = CallEvent.Name, Matches = () => IsAwaitedCall(awaited, kind) } : trigger;
    }

    public FaultTrigger TriggerOf(HostedFault fault, Action? during)
    {
        string first = fault.Machine.Split(HostedFault.Separator)[0];
        if (fault.Event is null)
        {
            return new FaultTrigger(machines.Of(first)) { From = fault.From };
        }

        string? receiver = fault.Kind is { } kind && FaultKinds.HasOtherSide(kind) ? null : fault.Other;
        var awaited = new HostedEvent(fault.Event, first) { Number = fault.Skip + 1, To = receiver, Containing = fault.Containing };
        return TriggerOf(awaited, fault.Kind, during) with { From = fault.From };
    }

    /// <param name="fault">The fault.</param>
    /// <param name="kind">Its own kind, or the drawn one.</param>
    /// <param name="source">The machine of its trigger.</param>
    public Fault FaultOf(HostedFault fault, MachineFaultKind kind, Machine source)
    {
        string[] names = fault.Machine.Split(HostedFault.Separator);
        Machine[] named = fault.Event is not null && names.Length == 1 ? [source] : MachinesOf(names);
        Machine[] targets = FaultKinds.AffectsAll(kind) ? [.. ServiceMachines().Where(one => unreliable.Contains(one.Name))] : named;
        return new Fault(kind, targets, fault.Duration)
        {
            Others = OthersOf(kind, targets, fault.Other is null ? [] : [fault.Other]),
            IsInbound = fault.Amount > 0,
            Amount = fault.Amount,
            Source = fault,
        };
    }

    /// <param name="step">A step with a fault.</param>
    /// <param name="source">The machine of its event, if it has one.</param>
    public Fault FaultOf(HostedStep step, Machine? source)
    {
        MachineFaultKind kind = step.Fault!.Value;
        Machine[] targets = MachinesOf(step.Targets);
        if (targets is [])
        {
            targets = FaultKinds.AffectsAll(kind) ? [.. ServiceMachines()] : [source!];
        }

        return new(kind, targets, step.Duration) { Others = OthersOf(kind, targets, step.Others), Amount = step.Amount, Source = step };
    }

    private Func<bool> ConditionOf(HostedEvent message)
    {
        IReadOnlyList<Machine> receivers = message.To is null ? machines.All : machines.Of(message.To);
        return () => calls.Sending is { } turns && receivers.Contains(turns.Receiver)
            && (message.Containing is null || turns.RequestContains(message.Containing));
    }

    private bool IsAwaitedCall(HostedEvent awaited, MachineFaultKind? kind) => Caller.Unsimulated(() =>
    {
        if (injector.Sending is not { Server: { } server } call
            || (awaited.To is not null && !machines.Of(awaited.To).Contains(server))
            || (awaited.Containing is not null && !call.Content.Contains(awaited.Containing, StringComparison.Ordinal)))
        {
            return false;
        }

        if (kind is not { } fault || !FaultKinds.IsOfCall(fault))
        {
            return true;
        }

        // A user who names a function knows that it writes, but a sweep does not.
        bool isNamed = awaited is { Name: ConnectionTurns.Request, Containing: not null };
        return isNamed ? call.Call.MaySuffer(fault) : call.Call.Faults.Contains(fault);
    });

    private Machine[] OthersOf(MachineFaultKind kind, Machine[] targets, IReadOnlyList<string> named)
    {
        IEnumerable<Machine> all = kind == MachineFaultKind.CutFromPeers ? ServiceMachines()
            : machines.All.Where(machine => machines.ServiceOf(machine).Name != machines.System.Check);
        return named.Count > 0 ? MachinesOf(named) : [.. all.Except(targets)];
    }

    private IEnumerable<Machine> ServiceMachines() =>
        machines.All.Where(machine => !SystemPlan.IsTest(machines.System, machines.ServiceOf(machine)));
}
