using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>A fault of the network or of a disk that a rate has caused.</summary>
/// <param name="Name">Its kind, such as <c>network.reset</c>.</param>
/// <param name="Draw">The choice that caused it.</param>
/// <param name="Event">Its event.</param>
internal sealed record RandomFault(string Name, MadeChoice Draw, TraceRecord Event)
{
    private const uint Million = 1_000_000;

    /// <summary>Whether a choice decides if such a fault occurs. The answer 0 means that none does.</summary>
    public static bool IsDrawnAt(string site, uint bound) => bound == Million
        && (site is "network.fault.chunk" or "network.fault.connect" or "network.fault.read"
            || (site.StartsWith("disk.", StringComparison.Ordinal) && FaultNouns.IsKnown(site)));

    /// <summary>Returns the fault if the choice that came just before an event has caused that event.</summary>
    public static RandomFault? Of(MadeChoice choice, TraceRecord happened)
    {
        if (happened is not { Kind: TraceKind.Fault, Text: { } text } || !IsDrawnAt(choice.Site, choice.Bound))
        {
            return null;
        }

        string name = text.Split(' ')[0];
        string site = name switch
        {
            "network.partial-read" => "network.fault.read",
            "network.connect-refused" or "network.connect-hang" or "network.mute" => "network.fault.connect",
            _ => name.StartsWith("network.", StringComparison.Ordinal) ? "network.fault.chunk" : name,
        };
        return site == choice.Site ? new RandomFault(name, choice, happened) : null;
    }
}
