using System.Text;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Checks the scripts of a system, and its options for random faults.</summary>
internal static class FaultValidation
{
    private const int DriftPartsPerMillionMax = 500_000;
    private static readonly TimeSpan StepLimit = TimeSpan.FromDays(30);

    /// <exception cref="InvalidSystemException">The message names the first invalid step or option.</exception>
    public static void Check(HostedSystem system)
    {
        if (system.RandomFaults?.Select(ErrorOf).FirstOrDefault(static found => found is not null) is { } error)
        {
            throw new InvalidSystemException(error, service: null, nameof(system.RandomFaults));
        }

        foreach ((int index, HostedScript script) in system.Scripts.Index())
        {
            foreach ((int place, HostedStep step) in script.Steps.Index())
            {
                if ((ErrorOfNames(system, step) ?? ErrorOfTrigger(step) ?? ErrorOfAction(system, step)) is { } found)
                {
                    throw new InvalidSystemException(
                        $"{StepText.Place(system, index, place)}: {found}", service: null, nameof(system.Scripts)) { Step = step };
                }
            }
        }
    }

    /// <summary>Returns the problem of a fault that a user has written, or null.</summary>
    public static string? ErrorOf(HostedSystem system, HostedFault fault) => fault switch
    {
        { Kind: { } kind } when FaultKinds.IsOnlyForScenarios(kind) || !Enum.IsDefined(kind) => ErrorOf(kind),
        { Kind: Upgrade } when system.Rules.ListsMachines => "the fault upgrade is not supported for added machines, which have one build",
        { Skip: < 0 } => "it skips a negative number of events",
        { Duration.Ticks: < 0 } => "its duration is negative",
        { Event: "" } => "its event needs a name",
        _ => ErrorOfCall(fault.Kind, fault.Event) ?? ErrorOfContaining(fault.Event, fault.Containing),
    };

    private static string? ErrorOfCall(MachineFaultKind? kind, string? awaited) =>
        FaultKinds.IsOfCall(kind) && awaited is ConnectionTurns.Answer or ConnectionTurns.Message
            ? $"the fault {FaultKinds.NameOf(kind!.Value)} begins before its call is sent, so it must wait for a request of the client"
            : null;

    private static string? ErrorOfContaining(string? name, string? text) => text switch
    {
        null => null,
        _ when name is null || !CallEvent.IsOfMessage(name) => "only a request, an answer and a message can contain a text",
        _ when Encoding.UTF8.GetByteCount(text) is 0 or > ConnectionTurns.HeadBytes =>
            $"the text that a request contains must have 1 to {ConnectionTurns.HeadBytes} bytes",
        _ => null,
    };

    /// <summary>Returns the service with this name, or with a replica of this name.</summary>
    private static HostedService? Find(HostedSystem system, string name) =>
        system.Services.FirstOrDefault(service => service.Name == name || SystemPlan.MachinesOf(service).Contains(name));

    private static string? ErrorOf(MachineFaultKind kind) => FaultKinds.IsSupported(kind) ? null
        : kind == Starve ? "the fault starve is not supported for services; their threads have random stalls instead (thread.stall)"
        : $"the fault {FaultKinds.NameOf(kind)} is not supported for services; the kinds are "
            + string.Join(", ", Enum.GetValues<MachineFaultKind>().Where(FaultKinds.IsSupported).Select(FaultKinds.NameOf));

    private static string? ErrorOfNames(HostedSystem system, HostedStep step)
    {
        string?[] names = [.. step.Targets, .. step.Others, step.After?.Service, step.After?.To];
        return names.FirstOrDefault(name => name is not null && Find(system, name) is null) is not { } unknown ? null
            : $"there is no service or replica '{unknown}'; the services are "
                + string.Join(", ", system.Services.Select(static service => service.Name));
    }

    private static string? ErrorOfTrigger(HostedStep step) => step switch
    {
        _ when step.Delay < TimeSpan.Zero || step.Duration < TimeSpan.Zero || step.Delay > StepLimit || step.Duration > StepLimit =>
            "its times must be between 0 and 30 days",
        { After: { Name: null or "" } or { Service: null } } => "its event needs a name and a service",
        { After.Number: < 1 } => "events are counted from 1",
        { After: { To: not null } after } when !CallEvent.IsOfMessage(after.Name) =>
            $"the event '{after.Name}' has no receiver; only request, answer and message have one",
        _ => ErrorOfContaining(step.After?.Name, step.After?.Containing),
    };

    private static string? ErrorOfAction(HostedSystem system, HostedStep step) => step switch
    {
        _ when !Enum.IsDefined(step.Action) => $"there is no action {step.Action}",
        { Action: StepAction.Fault, Fault: null } => "it does not name the kind of its fault",
        { Action: not (StepAction.Fault or StepAction.Heal), Fault: not null } => $"the action {step.Action} takes no kind of fault",
        { Others.Count: > 0 } when step.Action != StepAction.Fault || !FaultKinds.HasOtherSide(step.Fault!.Value) =>
            "only partition, split, one-way-cut, clog and slow have another side",
        { Program: not null, Action: not (StepAction.Start or StepAction.Run or StepAction.Upgrade) } =>
            "only a start, a run and an upgrade take a program",
        { EndsScriptOnSuccess: true, Action: not StepAction.Run } => "only a run can end its script on success",
        { EndsScriptOnSuccess: true, ExitCode: not null } => "a run that ends its script on success needs ExitCode = null",
        { Action: StepAction.Fault, Fault: { } kind } => ErrorOf(kind) ?? ErrorOfFault(step, kind)
            ?? (FaultKinds.EndsProcess(kind) ? ErrorOfEnding(system, step) : null),
        { Action: StepAction.Wait or StepAction.Heal } => null,
        { Targets.Count: 0 } => "it names no service",
        { Action: StepAction.Promote } when step.Targets is not [var only] || Find(system, only) is not { StandbyOf: not null } standby
            || !SystemPlan.MachinesOf(standby).Contains(only) => "it must name one replica of a PostgreSQL standby",
        { Action: StepAction.Upgrade, Program: null }
            when step.Targets.FirstOrDefault(name => Find(system, name)!.Upgrade is null) is { } name =>
            $"no build is given to which '{name}' can be upgraded",
        _ => ErrorOfEnding(system, step),
    };

    private static string? ErrorOfFault(HostedStep step, MachineFaultKind kind) => kind switch
    {
        Upgrade => "an upgrade is an action of its own, not a fault of a script",
        _ when step is { Targets.Count: 0, After: null } && !FaultKinds.AffectsAll(kind) =>
            $"the fault {FaultKinds.NameOf(kind)} names no service",
        ClockJump when step.Amount == 0 => "a clock jump needs an amount in milliseconds",
        ClockDrift when step.Amount is 0 or > DriftPartsPerMillionMax or < -DriftPartsPerMillionMax =>
            "a clock drift needs an amount of at most 500000 parts per million",
        Clog or Slow when step.Amount < 0 => "its amount is negative",
        _ when FaultKinds.IsOfCall(kind) && CallEvent.IsAwaited(kind, step.After?.Name) && step.Targets.Count > 0 =>
            $"the fault {FaultKinds.NameOf(kind)} strikes the awaited request, so it takes no 'on'; name the server in 'to'",
        _ => ErrorOfCall(kind, step.After?.Name),
    };

    private static string? ErrorOfEnding(HostedSystem system, HostedStep step)
    {
        IReadOnlyList<string> targets = step is { Targets.Count: 0, After: { } after, Fault: { } kind } && !FaultKinds.AffectsAll(kind)
            ? [after.Service] : step.Targets;
        string? test = targets.Select(name => Find(system, name)!).FirstOrDefault(service => SystemPlan.IsTest(system, service))?.Name;
        return test is null ? null
            : $"a script cannot end or start '{test}', because it is the {(test == system.Check ? "check" : "workload")}";
    }
}
