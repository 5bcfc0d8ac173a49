namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>What a call does with an object that is not thread-safe. Each use includes the earlier ones.</summary>
internal enum ObjectUse
{
    None,
    Read,
    Write,
}
