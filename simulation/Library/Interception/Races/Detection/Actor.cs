namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>A thread or one work item. Two work items are unordered even if the same worker runs them.</summary>
/// <param name="name">Null for a work item.</param>
/// <param name="number">Unique within the process.</param>
/// <param name="known">What has happened before its creation.</param>
internal sealed class Actor(string? name, long number, VectorClock known)
{
    public const int NoSlot = -1;

    public string Name
    {
        get => field ?? (name is null ? $"work item {number}" : name == "thread" ? $"thread {number}" : name);
        set;
    }

    public VectorClock Known { get; private set; } = known;

    /// <summary>Its position in vector clocks, from its first access on.</summary>
    public int Slot { get; set; } = NoSlot;

    /// <summary>The time of its last access.</summary>
    public int Time { get; set; }

    /// <summary>Whether others can know <see cref="Time"/>, so that the next access needs a later one.</summary>
    public bool IsPublished { get; set; } = true;

    public string[] Locks { get; set; } = [];

    public bool UsesThreadLocals { get; set; }

    /// <summary>Whether its next access stores a new object while it holds a lock.</summary>
    public bool StoresNewObject { get; set; }

    /// <summary>The receiver of the call whose accesses are being recorded.</summary>
    public object? Called { get; set; }

    /// <summary>The ranges of arrays that its current call of the framework may change.</summary>
    public PassedBuffer[] Buffers { get; set; } = [];

    public bool Follows(in Access access) => access.Slot == Slot || access.Time <= Known[access.Slot];

    public void Acquire(VectorClock clock) => Known = Known.Join(clock);

    public VectorClock Publish()
    {
        IsPublished = true;
        return Known = Slot == NoSlot ? Known : Known.With(Slot, Time);
    }

    /// <summary>Frees the clock, because recorded accesses keep their actors.</summary>
    public void End() => (Known, Buffers) = (default, []);
}
