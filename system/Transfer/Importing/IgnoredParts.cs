namespace SimGraph.Transfer.Importing;

/// <summary>Counts the parts of a file that an import reads but does not store, by description.</summary>
internal sealed class IgnoredParts
{
    /// <summary>Descriptions contain names from the file, so their number and length are bounded.</summary>
    private const int DescriptionsMax = 32;
    private const int DescriptionLengthMax = 200;
    private const string Others = "other parts";

    private readonly OrderedDictionary<string, long> _counts = [];

    /// <summary>The counts, in the order of their first occurrence.</summary>
    public IEnumerable<KeyValuePair<string, long>> Counts => _counts;

    /// <summary>Adds to the count of a description.</summary>
    public void Add(string what, long count)
    {
        if (count == 0)
        {
            return;
        }

        string shown = what.Length <= DescriptionLengthMax ? what : $"{what[..DescriptionLengthMax]}...";
        string key = _counts.Count < DescriptionsMax || _counts.ContainsKey(shown) ? shown : Others;
        _counts[key] = _counts.GetValueOrDefault(key) + count;
    }
}
