namespace SimGraph.Soak.Tools.Shipped;

/// <summary>
/// Each write with an unknown outcome can double the search for a linearization, and an outage causes hundreds of them. In a history of
/// sets and gets, such a write can count as failed if no read returned its value: the verdict is the same.
/// </summary>
internal static class UnobservedWrites
{
    public static IEnumerable<string> MarkAsFailed(string[] history)
    {
        HashSet<string?> observed = [.. history.Select(static line => line.Split(' ') is [_, "ok", var value] ? value : null)];
        var lastCalls = new Dictionary<string, string[]>(StringComparer.Ordinal);
        foreach (string line in history)
        {
            string[] words = line.Split(' ');
            bool isUnobserved = words is [var client, "unknown"]
                && lastCalls[client] is [_, "call", "set", _, var written] && !observed.Contains(written);
            lastCalls[words[0]] = words;
            yield return isUnobserved ? $"{words[0]} failed" : line;
        }
    }
}
