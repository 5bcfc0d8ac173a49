// "register" stores each user until the server acknowledges it. "audit" then looks for all of them.
// The bug: by default, a single server acknowledges a write before it is in the journal. The repair: journal=true.

using MongoDB.Driver;

string[] names = [.. Enumerable.Range(1, 10).Select(number => $"user-{number}")];
bool isRepaired = Environment.GetEnvironmentVariable("REPAIRED") == "true";
using var client = new MongoClient("mongodb://db/?socketTimeoutMS=2000&connectTimeoutMS=2000" + (isRepaired ? "&journal=true" : ""));
IMongoCollection<User> users = client.GetDatabase("club").GetCollection<User>("users");
await (args is ["audit"] ? AuditAsync() : RegisterAsync());

async Task RegisterAsync()
{
    foreach (string name in names)
    {
        while (!await TryInsertAsync(new User(name)))
        {
            await Task.Delay(500);
        }
    }
}

async Task<bool> TryInsertAsync(User user)
{
    try
    {
        await users.InsertOneAsync(user);
        return true;
    }
    catch (Exception error) when (error is MongoException or TimeoutException)
    {
        // A duplicate means that an earlier attempt has arrived.
        return error is MongoWriteException { WriteError.Category: ServerErrorCategory.DuplicateKey, WriteConcernError: null };
    }
}

async Task AuditAsync()
{
    List<User> stored = await users.Find(FilterDefinition<User>.Empty).ToListAsync();
    if (names.Except(stored.Select(user => user.Id)).FirstOrDefault() is { } lost)
    {
        throw new InvalidDataException($"{lost} was acknowledged, but is lost");
    }
}

internal sealed record User(string Id);
