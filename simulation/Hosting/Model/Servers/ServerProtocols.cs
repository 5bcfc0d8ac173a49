using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Servers.Amqp;
using SimGraph.Hosting.Model.Servers.MongoDb;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Hosting.Model.Servers.PostgreSql;
using SimGraph.Hosting.Model.Servers.Redis;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The protocols of databases and brokers. The first bytes of a connection select one, however its server was started.</summary>
internal static class ServerProtocols
{
    public static IReadOnlyList<IProtocol> All =>
        [new PostgresProtocol(), new RedisProtocol(), new AmqpProtocol(), new MySqlProtocol(), new MongoProtocol()];

    /// <summary>Recognizes the first bytes of a client. Returns null for other protocols, such as TLS and HTTP/2.</summary>
    public static Conversation? ConversationOf(byte[] first) => Array.Find<Conversation>(
        [new PostgresConversation(), new RedisConversation(), new MySqlConversation(), new MongoConversation(), new HttpConversation()],
        conversation => conversation.Recognizes(first));
}
