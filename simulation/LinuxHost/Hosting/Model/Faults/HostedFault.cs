using System.Globalization;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Faults;

/// <summary>One fault of a plan. It begins at a time, or at an event of its machine after that time.</summary>
/// <param name="Kind">The kind of fault; null for one of <see cref="RandomMachineFaults.Kinds"/>, chosen when the fault begins.</param>
/// <param name="Machine">
/// The name of the affected machine. In a system, it can also name a service, whose replica with the event is affected, or several machines
/// that form one side of a split.
/// </param>
/// <param name="Duration">
/// How long the fault lasts. A clock is right again afterwards. Overlapping faults do not end each other.
/// </param>
public sealed record HostedFault(MachineFaultKind? Kind, string Machine, TimeSpan Duration)
{
    /// <summary>Separates the names in <see cref="Machine"/>.</summary>
    internal const char Separator = ',';

    /// <summary>The time before which the fault does not begin and events do not count, from the start of the workload.</summary>
    public TimeSpan From { get; init; }

    /// <summary>The triggering event as the event log prints it, such as <c>flush</c>; null if only time triggers the fault.</summary>
    public string? Event { get; init; }

    /// <summary>The number of occurrences of <see cref="Event"/> to ignore first.</summary>
    public int Skip { get; init; }

    /// <summary>Like <see cref="HostedEvent.Containing"/>.</summary>
    public string? Containing { get; init; }

    /// <summary>The other end of a link; for other kinds, the receiver of the request or answer. Null for all machines.</summary>
    public string? Other { get; init; }

    /// <summary>
    /// Like <see cref="HostedStep.Amount"/>. A one-way cut blocks what the machine sends, or what it receives if this is positive.
    /// </summary>
    public int Amount { get; init; }

    /// <summary>
    /// If positive, the fault recurs until the run ends, after random pauses up to this time and with random durations up to <see
    /// cref="Duration"/>. Shrinking keeps it, because shorter pauses mean more faults.
    /// </summary>
    [KeptInShrinking]
    public TimeSpan PauseMax { get; init; }

    /// <summary>Returns a fault that makes a machine fail in any way, again and again.</summary>
    internal static HostedFault Recurring(string machine, double pauseFactor = 1) =>
        new(Kind: null, machine, RandomMachineFaults.DurationMax) { PauseMax = RandomMachineFaults.PauseMax * pauseFactor };

    /// <summary>Describes the fault as the event log does.</summary>
    public override string ToString() => string.Concat(
        Kind is { } kind ? $"{kind}" : "any fault",
        Amount == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"({Amount})"),
        $" of {Machine}",
        Other is null ? null : $" and {Other}",
        Clause(PauseMax > TimeSpan.Zero ? "for up to" : "for", Duration),
        Event is null ? null : string.Create(CultureInfo.InvariantCulture, $" at '{Event}' number {Skip + 1}"),
        Containing is null ? null : $" containing '{Containing}'",
        Clause("after", From),
        Clause("again and again, with pauses of up to", PauseMax));

    private static string? Clause(string words, TimeSpan time) =>
        time > TimeSpan.Zero ? string.Create(CultureInfo.InvariantCulture, $" {words} {time.TotalSeconds:0.###} s") : null;
}
