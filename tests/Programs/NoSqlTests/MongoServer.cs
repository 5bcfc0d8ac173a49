using MongoDB.Bson;
using MongoDB.Driver;

namespace NoSql.Tests;

/// <summary>Prepares the server of mongo.yaml as the official image would. conda-forge has no shell that could do so.</summary>
public sealed class MongoServer : IDisposable
{
    public MongoServer()
    {
        using (var setup = new MongoClient("mongodb://db:27018"))
        {
            IMongoDatabase admin = setup.GetDatabase("admin");
            admin.RunCommand<BsonDocument>("{createUser: 'owner', pwd: 'secret', roles: ['root']}");
        }

        Client = new MongoClient("mongodb://owner:secret@db");
        Client.ListDatabaseNames();
    }

    public MongoClient Client { get; }

    public void Dispose() => Client.Dispose();
}
