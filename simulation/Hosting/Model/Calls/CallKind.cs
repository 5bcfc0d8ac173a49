namespace SimGraph.Hosting.Model.Calls;

/// <summary>What an <see cref="ObservedCall"/> is sent to.</summary>
internal enum CallKind
{
    PostgreSql,
    Sqlite,
    Redis,
    Http,
    MySql,
    MongoDb,
    Amqp,
}
