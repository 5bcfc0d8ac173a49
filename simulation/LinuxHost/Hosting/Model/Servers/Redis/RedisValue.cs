using System.Text;
using System.Text.Unicode;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using Columns = System.Collections.Generic.Dictionary<string, string?>;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>The value of a key. A string or a hash is one row, and each element of another type is a row of its own.</summary>
/// <param name="Type">The answer to <c>TYPE</c>.</param>
/// <param name="Dump">The answer to <c>DUMP</c>.</param>
/// <param name="Items">Its elements, or its pairs of a name and a value.</param>
internal sealed record RedisValue(string Type, string Dump, string[] Items)
{
    private const string KeyColumn = "key", ValueColumn = "value";

    // A large entry of a cache must not use up the budget for rows.
    private const int TextBytesMax = 64 << 10, ChangesMax = 1000;

    public static (string Pattern, string Row) SplitName(string key) => KeyPattern.Split(string.Join(':', key.Split(':').Select(TextOf)));

    public static IEnumerable<RowChange> Compare(string database, string key, RedisValue? old, RedisValue? now)
    {
        (string pattern, string row) = SplitName(key);
        row = database == "0" ? row : Join($"db{database}", row);
        List<RowChange> changes = CompareRows(old?.Rows(pattern), now?.Rows(pattern));
        return changes.Count <= ChangesMax ? changes : CompareRows(old?.Summary(), now?.Summary());

        List<RowChange> CompareRows(IEnumerable<Element>? before, IEnumerable<Element>? after)
        {
            ILookup<string, Element> olds = (before ?? []).ToLookup(IdentityOf), news = (after ?? []).ToLookup(IdentityOf);
            return
            [
                .. from identity in olds.Concat(news).Select(static same => same.Key).Distinct().Order(StringComparer.Ordinal)
                   from index in Enumerable.Range(0, Math.Max(olds[identity].Count(), news[identity].Count()))
                   select NamedValues.Compare(pattern, KeyColumn, At(olds[identity], index), At(news[identity], index)) into change
                   where change is not null
                   select change with { Columns = [.. change.Columns.Where(IsShown)] },
            ];
        }

        Columns? At(IEnumerable<Element> same, int index) =>
            same.ElementAtOrDefault(index) is { } one ? new(one.Values.Prepend(new(KeyColumn, Join(row, one.Name)))) : null;
    }

    private static bool IsShown(ColumnChange column) => column.Name != KeyColumn || (column.New ?? column.Old) is not "";

    private static string IdentityOf(Element element) => element.Identity ?? element.Name;

    private static string Join(string first, string second) => first is "" || second is "" ? first + second : $"{first}/{second}";

    private static string TextOf(string word)
    {
        byte[] bytes = Encoding.Latin1.GetBytes(word);
        bool isText = bytes.Length <= TextBytesMax && Utf8.IsValid(bytes) && !bytes.AsSpan().ContainsAnyInRange((byte)0, (byte)'\b');
        return isText ? Encoding.UTF8.GetString(bytes) : NamedValues.Digest(bytes);
    }

    private static Element Plain(string word) => new(string.Empty, new() { [ValueColumn] = TextOf(word) });

    private static Element Member(string[] pair, string column) => new(TextOf(pair[0]), new() { [column] = TextOf(pair[1]) });

    private static Element Fields(IEnumerable<string[]> pairs)
    {
        Columns values = [];
        foreach (string[] pair in pairs)
        {
            values[pair[0] == KeyColumn ? $"{ValueColumn}.{KeyColumn}" : TextOf(pair[0])] = TextOf(pair[1]);
        }

        return new Element(string.Empty, values);
    }

    private Element[] Summary() => [Plain(string.Join('\0', Items.Order(StringComparer.Ordinal)))];

    private IEnumerable<Element> Rows(string pattern) => Type switch
    {
        "hash" => HashRows(mayHaveSecretNames: Secrets.AreMentionedIn(pattern) && !pattern.EndsWith('*')),
        "zset" => Items.Chunk(2).Select(static pair => Member(pair, "score")),

        // Overlapping requests may rightly append in any order, and the server generates the identifiers in a stream.
        "list" or "set" => Items.Select(static item => Plain(item) with { Identity = item }),
        "stream" => Items.Chunk(2).Select(static entry => Fields(RedisSnapshot.Unpack(entry[1]).Chunk(2)) with { Identity = entry[0] }),
        _ => [Plain(Items.FirstOrDefault(Dump))],
    };

    private IEnumerable<Element> HashRows(bool mayHaveSecretNames)
    {
        string[][] pairs = [.. Items.Chunk(2).OrderBy(static pair => pair[0], StringComparer.Ordinal)];

        // This is the format of IDistributedCache, whose other fields only repeat the time to live.
        if (pairs is [["absexp", _], ["data", var data], ["sldexp", _]])
        {
            return [Plain(data)];
        }

        // A hash whose fields are identifiers serves as a table. Reports hide the names of its rows, but not those of columns.
        ILookup<bool, string[]> byKind = pairs.ToLookup(pair => mayHaveSecretNames || SplitName(pair[0]).Row is not "");
        IEnumerable<Element> members = byKind[true].Select(static pair => Member(pair, ValueColumn));
        return byKind.Contains(false) ? members.Prepend(Fields(byKind[false])) : members;
    }

    /// <summary>A row. Its name continues that of the key, and pairs its versions unless it has another identity.</summary>
    private sealed record Element(string Name, Columns Values, string? Identity = null);
}
