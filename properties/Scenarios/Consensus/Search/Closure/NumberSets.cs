namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>Gives each set of numbers a number of its own, so that sets are compared and united by a look-up. The empty set is 0.</summary>
internal sealed class NumberSets
{
    private readonly List<int[]> _sets = [[]];
    private readonly Dictionary<ulong, int> _ids = [];
    private readonly Dictionary<(int, int), int> _unions = [];

    public int[] this[int set] => _sets[set];

    public int Of(IEnumerable<int> distinct)
    {
        int[] items = [.. distinct];
        Array.Sort(items);
        return items.Length == 0 ? 0 : Intern(items);
    }

    public int Union(int one, int other)
    {
        if (one == other || one == 0 || other == 0)
        {
            return one | other;
        }

        if (!_unions.TryGetValue((one, other), out int union))
        {
            _unions[(one, other)] = union = Merge(one, other);
        }

        return union;
    }

    private int Merge(int one, int other)
    {
        (int[] left, int[] right) = (_sets[one], _sets[other]);
        int most = left.Length + right.Length;
        Span<int> merged = most <= 4096 ? stackalloc int[most] : new int[most];
        int count = 0;
        for (int i = 0, j = 0; i < left.Length || j < right.Length;)
        {
            int a = i < left.Length ? left[i] : int.MaxValue;
            int b = j < right.Length ? right[j] : int.MaxValue;
            merged[count++] = Math.Min(a, b);
            i += a <= b ? 1 : 0;
            j += b <= a ? 1 : 0;
        }

        return count == left.Length ? one : count == right.Length ? other : Intern(merged[..count]);
    }

    private int Intern(ReadOnlySpan<int> sorted)
    {
        ulong hash = 1;
        foreach (int item in sorted)
        {
            hash = ObjectGraphHash.Append(hash, (ulong)item);
        }

        if (!_ids.TryGetValue(hash, out int id))
        {
            _ids[hash] = id = _sets.Count;
            _sets.Add(sorted.ToArray());
        }

        return id;
    }
}
