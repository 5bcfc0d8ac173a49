using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>A collection with its documents at the mark. Each is a row, whose columns are its fields.</summary>
/// <param name="name">Its name.</param>
/// <param name="uuid">Changes if the collection is dropped and created again, which loses its indexes.</param>
internal sealed class MongoTable(string name, string? uuid) : IMarkedTable<MongoTable>
{
    public const string Id = "_id";

    public TableLayout Layout { get; } = new(name, name, IsReferenced: false);

    /// <summary>Null if it did not exist.</summary>
    public List<BsonValue>? Marked { get; set; }

    private string? Uuid => uuid;

    public bool TryContinue(MongoTable earlier)
    {
        Marked = earlier.Marked;
        return Marked is null || earlier.Uuid == uuid;
    }

    /// <summary>Returns both versions of each document that has changed.</summary>
    public List<(BsonValue? Old, BsonValue? Now)> Compare(List<BsonValue> present)
    {
        List<BsonValue> marked = Marked ?? [];
        int equal = marked.Zip(present).TakeWhile(static pair => pair.First.Bytes.SequenceEqual(pair.Second.Bytes)).Count();
        ILookup<string, BsonValue> olds = marked.Skip(equal).ToLookup(IdOf), news = present.Skip(equal).ToLookup(IdOf);
        return
        [
            .. from id in olds.Concat(news).Select(static same => same.Key).Distinct()
               let pair = (Old: olds[id].FirstOrDefault(), Now: news[id].FirstOrDefault())
               where pair.Old?.Identity != pair.Now?.Identity
               select pair,
        ];
    }

    public List<RowChange> Changes(List<BsonValue> present) =>
    [
        .. Compare(present).Select(pair => NamedValues.Compare(name, Id, ColumnsOf(pair.Old), ColumnsOf(pair.Now))).OfType<RowChange>()
            .OrderBy(static row => row.Key, StringComparer.Ordinal),
    ];

    private static string IdOf(BsonValue document) => document[Id]?.Identity ?? throw new DatabaseException($"a document has no {Id}");

    private static Dictionary<string, string?>? ColumnsOf(BsonValue? document) =>
        document?.Fields().DistinctBy(static one => one.Name).ToDictionary(static one => one.Name, static one => one.Value.Text);
}
