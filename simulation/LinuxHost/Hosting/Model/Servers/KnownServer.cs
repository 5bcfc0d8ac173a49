using SimGraph.Hosting.Model.Servers.MongoDb;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Hosting.Model.Servers.Nats;
using SimGraph.Hosting.Model.Servers.PostgreSql;
using SimGraph.Hosting.Model.Servers.Redis;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Rules.Protocols.PostgreSql;
using SimGraph.Rules.Protocols.Redis;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The parts that the folder of a server provides. Each is optional, and <see cref="All"/> is their only registration.</summary>
internal sealed class KnownServer
{
    public static IReadOnlyList<KnownServer> All { get; } =
    [
        new()
        {
            Preset = new PostgreSqlPreset(),
            Local = new LocalPostgres(),
            Decoder = new PostgresProtocol(),
            CreateConversation = static () => new PostgresConversation(),
            CreateRows = static (server, login, gaps) => new PostgresRows(server, login, gaps),
        },
        new()
        {
            Preset = new RedisPreset(),
            Local = new LocalRedis(),
            Decoder = new RedisProtocol(),
            CreateConversation = static () => new RedisConversation(),
            CreateRows = static (server, login, _) => new RedisRows(server, login),
        },
        new() { Preset = new ValkeyPreset() },
        new() { Preset = new NatsPreset() },
        new() { Decoder = new AmqpProtocol() },
        new()
        {
            Preset = new MariaDbPreset(),
            Local = new LocalMySql(),
            Decoder = new MySqlProtocol(),
            CreateConversation = static () => new MySqlConversation(),
            CreateRows = static (server, login, gaps) => new MySqlRows(server, login, gaps),
        },
        new()
        {
            Decoder = new MongoProtocol(),
            CreateConversation = static () => new MongoConversation(),
            CreateRows = static (server, login, gaps) => new MongoRows(server, login, gaps),
        },
    ];

    /// <summary>Lets an installed server stand in for its image.</summary>
    public Preset? Preset { get; private init; }

    /// <summary>Lets the preset start when a test connects to <c>localhost</c>.</summary>
    public ILocalServer? Local { get; private init; }

    /// <summary>Shows its messages in reports.</summary>
    public IProtocol? Decoder { get; private init; }

    /// <summary>Divides a connection into calls, which get faults.</summary>
    public Func<Conversation>? CreateConversation { get; private init; }

    /// <summary>Compares and restores the rows that a session of the application can change.</summary>
    public Func<IDatabaseServer, DatabaseLogin, RowGaps, IMarkedDatabase>? CreateRows { get; private init; }

    public static KnownServer? Of(CallProtocol protocol) =>
        All.FirstOrDefault(server => server.CreateConversation?.Invoke().Protocol.Name == protocol.Name);
}
