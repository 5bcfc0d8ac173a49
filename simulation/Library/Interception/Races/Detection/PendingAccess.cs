using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>An access that a thread is about to make. It has no site if its races are declared harmless.</summary>
internal readonly record struct PendingAccess(object? Owner, (Shadow Object, nint Offset) Address, MemoryEvent Kind, string? Site)
{
    public string[] Locks { get; init; } = [];

    /// <summary>For a call: its receiver, which is the <see cref="Owner"/> or contains it.</summary>
    public object? Called { get; init; }

    /// <summary>Whether it requests a lock whose holder has earlier requested one of the <see cref="Locks"/>.</summary>
    public bool InvertsLockOrder { get; init; }

    public bool Writes => Kind is MemoryEvent.Write or MemoryEvent.WriteReference or MemoryEvent.WriteObject or MemoryEvent.Update;

    /// <summary>Such as "read `count` at Cart.cs:31"; empty without a site.</summary>
    public ReadOnlySpan<char> Label => Site.AsSpan(0, Site?.IndexOf('\n', StringComparison.Ordinal) ?? 0);

    /// <summary>Whether it is a call on an object that is not thread-safe, other than a property such as <c>Count</c>.</summary>
    public bool IsCall => Kind >= MemoryEvent.ReadObject;
}
