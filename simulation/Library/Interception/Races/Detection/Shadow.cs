namespace SimGraph.Simulation.Interception.Races.Detection;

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

    /// <summary>For an array that the program has passed to the framework.</summary>
    public RangeHistory? Ranges { get; set; }

    /// <summary>Returns the locations in a range of an array. It looks at the elements or at the locations, whichever are fewer.</summary>
    public IEnumerable<Location> Within(ArrayRange range, nint elementBytes)
    {
        // The fields of a struct in an array have locations of their own.
        nint stride = elementBytes > sizeof(int) ? 1 : elementBytes;
        if ((range.End - range.Start) / stride < Count)
        {
            for (nint offset = range.Start / stride * stride; offset < range.End; offset += stride)
            {
                if (Find(offset) is { } element)
                {
                    yield return element;
                }
            }

            yield break;
        }

        for (Location? location = _listed; location is not null; location = location.Next)
        {
            if (location.Offset >= range.Start && location.Offset < range.End)
            {
                yield return location;
            }
        }

        foreach (Location other in _others?.Values.Where(one => one.Offset >= range.Start && one.Offset < range.End) ?? [])
        {
            yield return other;
        }
    }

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

    public void Clear() => (_listed, _others, Rest, Ranges, Count) = (null, null, null, null, 0);
}
