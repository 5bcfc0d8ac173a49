using System.Globalization;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>Describes steps in messages, probes and the event log.</summary>
internal static class StepText
{
    /// <summary>Names the position of a step, given by indexes from 0.</summary>
    public static string Place(HostedSystem system, int script, int step) => system.Scripts.Count == 1
        ? string.Create(CultureInfo.InvariantCulture, $"step {step + 1} of the script")
        : string.Create(CultureInfo.InvariantCulture, $"step {step + 1} of script {script + 1}");

    public static string Of(HostedStep step) => string.Concat(
        step is { Action: StepAction.Fault, Fault: { } kind } ? FaultKinds.NameOf(kind) : step.Action.ToString().ToLowerInvariant(),
        step.Amount == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"({step.Amount})"),
        step.Targets.Count == 0 ? null : $" of {string.Join(' ', step.Targets)}",
        step.Others.Count == 0 ? null : $" toward {string.Join(' ', step.Others)}",
        step.Action != StepAction.Fault || step.Duration is not { Ticks: > 0 } duration ? null
            : string.Create(CultureInfo.InvariantCulture, $" for {duration.TotalSeconds:0.###} s"),
        step.After is { } after ? $" after {Of(after)}" : null);

    public static string Of(HostedEvent awaited) => string.Create(
        CultureInfo.InvariantCulture,
        $"'{awaited.Name}' number {awaited.Number} of {awaited.Service}{(awaited.To is null ? null : $" to {awaited.To}")}")
        + (awaited.Containing is null ? null : $" containing '{awaited.Containing}'");
}
