using MongoDB.Bson;
using MongoDB.Driver;
using static NoSql.Tests.OneRoute;

namespace NoSql.Tests;

/// <summary>The routes with findings are listed in mongo.txt. All others are sound.</summary>
public sealed class MongoTests(MongoServer server) : IClassFixture<MongoServer>
{
    private const string First = "{_id: 1}", Second = "{_id: 2}", Debit = "{$inc: {balance: -30}}", Credit = "{$inc: {balance: 30}}";

    [Fact]
    public async Task FindThenReplace()
    {
        IMongoCollection<BsonDocument> shows = await CreateAsync(
            "shows", "{_id: 1, hall: {seats: 100}, price: NumberDecimal('9.50'), tags: [/a/i, null, 1.5, BinData(0, 'AA==')]}");
        await SendAsync(async () =>
        {
            BsonDocument show = await shows.Find(First).SingleAsync();
            show["hall"]["seats"] = show["hall"]["seats"].AsInt32 - 1;
            await shows.ReplaceOneAsync(First, show);
        });
    }

    [Fact]
    public Task FindThenInsert() => SendAsync(async () =>
    {
        IMongoCollection<BsonDocument> users = server.Client.GetDatabase("other").GetCollection<BsonDocument>("users");
        if (!await users.Find("{name: 'Ada'}").AnyAsync())
        {
            await users.InsertOneAsync(new BsonDocument { ["name"] = "Ada", ["password"] = "hunter2", ["at"] = DateTime.UtcNow });
        }
    });

    [Fact]
    public async Task Transfer()
    {
        IMongoCollection<BsonDocument> accounts = await CreateAsync("accounts", "{_id: 1, balance: 100}", "{_id: 2, balance: 100}");
        await SendAsync(async () =>
        {
            await accounts.UpdateOneAsync(First, Debit);
            await accounts.UpdateOneAsync(Second, Credit);
        });
    }

    // The exchange of unique values cannot be undone by one replacement after the other.
    [Fact]
    public async Task Exchange()
    {
        IMongoCollection<BsonDocument> ranks = await CreateAsync("ranks", "{_id: 1, rank: 1}", "{_id: 2, rank: 2}");
        await ranks.Indexes.CreateOneAsync(new CreateIndexModel<BsonDocument>("{rank: 1}", new() { Unique = true }));
        await SendAsync(async () => (await ranks.BulkWriteAsync([Rank(First, 0), Rank(Second, 1), Rank(First, 2)])).MatchedCount);

        static UpdateOneModel<BsonDocument> Rank(string filter, int rank) => new(filter, Builders<BsonDocument>.Update.Set("rank", rank));
    }

    [Fact]
    public async Task Versioned()
    {
        IMongoCollection<BsonDocument> items = await CreateAsync("items", "{_id: 1, stock: 50, stamp: 'first'}");
        await SendAsync(async () =>
        {
            BsonDocument item = await items.Find(First).SingleAsync();
            var next = new BsonDocument { ["stock"] = item["stock"].AsInt32 - 1, ["stamp"] = Guid.NewGuid().ToString() };
            return (await items.ReplaceOneAsync(item, next)).MatchedCount == 1 ? Results.Ok() : Results.Conflict();
        });
    }

    private async Task<IMongoCollection<BsonDocument>> CreateAsync(string name, params string[] documents)
    {
        IMongoCollection<BsonDocument> collection = server.Client.GetDatabase("shop").GetCollection<BsonDocument>(name);
        await collection.InsertManyAsync(documents.Select(BsonDocument.Parse));
        return collection;
    }
}
