using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>A recorded access. The default value precedes every other. See <see cref="AccessSite"/> for the site.</summary>
internal readonly record struct Access(int Slot, int Time, MemoryEvent Kind, string? Site, Actor Actor, string[] Locks, string? Stack)
{
    public bool Writes => Kind is MemoryEvent.Write or MemoryEvent.WriteReference or MemoryEvent.WriteObject;

    public bool Overwrites => Writes && !AccessSite.Initializes(Site);

    /// <summary>Null unless the access names a field.</summary>
    public string? Field => Site!.Split('\n')[2] is { Length: > 0 } name ? name : null;

    public RacingAccess Describe()
    {
        string[] parts = Site!.Split('\n');
        string line = parts[0].Split(" at ", 2)[1].Replace(":", ":line ", StringComparison.Ordinal);
        string frame = $"   at {parts[1]}() in {line}";
        return new RacingAccess(parts[0], parts[1], Writes, Actor.Name, Locks, Stack ?? frame) { Site = SourceFrame.Parse(frame) };
    }
}
