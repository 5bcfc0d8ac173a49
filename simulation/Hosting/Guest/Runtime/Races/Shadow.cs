namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>The locations of one object. It refers to no object of the program, so it keeps none alive.</summary>
internal sealed class Shadow
{
    private const int ListedMax = 8;

    private Location? _listed;
    private Dictionary<nint, Location>? _others;

    public int Count { get; private set; }

    /// <summary>Whether races on the contents of this array or collection are declared harmless.</summary>
    public bool IsExempt { get; set; }

    public string? LockName { get; set; }

    /// <summary>For a large array: one history for all elements that have no location of their own.</summary>
    public Location? Rest { get; set; }

    public Location? Find(nint offset)
    {
        for (Location? location = _listed; location is not null; location = location.Next)
        {
            if (location.Offset == offset)
            {
                return location;
            }
        }

        return _others is not null && _others.TryGetValue(offset, out Location? other) ? other : null;
    }

    public Location Add(nint offset) =>
        ++Count <= ListedMax ? _listed = new Location(offset, _listed) : (_others ??= [])[offset] = new Location(offset, next: null);

    public void Clear() => (_listed, _others, Rest, Count) = (null, null, null, 0);
}
