using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace SimGraph.HostedPrograms;

/// <summary>Prints hash codes and orders that differ in each process, and looks up keys in tables that an earlier process filled.</summary>
internal static class HashTables
{
    public static void Print()
    {
        string[] keys = [.. "abcdefghijklmnop".Select(static letter => $"{letter}")];
        var concurrent = new ConcurrentDictionary<(string Key, int), int>(keys.Select(static key => KeyValuePair.Create((key, 0), 0)));
        ImmutableDictionary<string, string> immutable = keys.ToImmutableDictionary(static key => key);
        var table = new Hashtable(immutable);
        Console.WriteLine($"seeded string: {"key".GetHashCode(StringComparison.Ordinal)}");
        Console.WriteLine($"seeded ignoring case: {StringComparer.OrdinalIgnoreCase.GetHashCode("key")}");
        Console.WriteLine($"seeded culture: {StringComparer.InvariantCulture.GetHashCode("key")}");
        Console.WriteLine($"seeded combination: {HashCode.Combine(1, 2)}");
        Console.WriteLine($"seeded concurrent: {string.Concat(concurrent.Select(static pair => pair.Key.Key))}");
        Console.WriteLine($"seeded immutable: {string.Concat(immutable.Keys)}");
        Console.WriteLine($"seeded table: {string.Concat(table.Keys.Cast<string>())}");

        // Another thread uses the tables. The schemes of Uri and the cache of Regex outlive a process.
        var copy = new HashSet<(string, int)>(concurrent.Keys.ToHashSet());
        bool isFound = false;
        var reader = new Thread(() => isFound = keys.All(key =>
            concurrent.ContainsKey((key, 0)) && copy.Contains((key, 0)) && immutable.ContainsKey(key) && table.ContainsKey(key)));
        reader.Start();
        reader.Join();
        Console.WriteLine($"lookups: {isFound} {UriParser.IsKnownScheme("ldap")} {Regex.Match("ab", "a(?<last>.)").Groups["last"]}");
    }
}
