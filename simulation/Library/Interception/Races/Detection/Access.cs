using System.Globalization;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>A recorded access. The default value precedes every other. See <see cref="AccessSite"/> for the site.</summary>
internal readonly record struct Access(int Slot, int Time, MemoryEvent Kind, string? Site, Actor Actor, string[] Locks, string? Stack)
{
    public bool Writes => Kind is MemoryEvent.Write or MemoryEvent.WriteReference or MemoryEvent.WriteObject;

    /// <summary>Whether it stores a new object under a lock, and that object does not derive from a value read outside the lock.</summary>
    public bool Publishes { get; init; }

    public bool Overwrites => Writes && !AccessSite.Initializes(Site);

    /// <summary>Null unless the access names a field.</summary>
    public string? Field => Site!.Split('\n')[2] is { Length: > 0 } name ? name : null;

    public RacingAccess Describe()
    {
        string[] parts = Site!.Split('\n');
        (string label, string method) = (parts[0], parts[1]);

        // Without symbols, a label ends with a method instead of a file and a line.
        string place = label.Split(" at ", 2)[1];
        SourceFrame site = place.Split(':') is [var file, var line]
            ? new(method, file, int.Parse(line, CultureInfo.InvariantCulture)) : new(method, File: null, Line: 0);
        string stack = Stack ?? $"   at {method}() in {place.Replace(":", ":line ", StringComparison.Ordinal)}";
        return new RacingAccess(label, method, Writes, Actor.Name, Locks, stack) { Site = site };
    }
}
