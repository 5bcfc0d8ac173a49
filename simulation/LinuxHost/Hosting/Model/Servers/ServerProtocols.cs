using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The protocols of databases and brokers. The first bytes of a connection select one, however its server was started.</summary>
internal static class ServerProtocols
{
    public static IReadOnlyList<IProtocol> All => [.. KnownServer.All.Select(static server => server.Decoder).OfType<IProtocol>()];

    /// <summary>Recognizes the first bytes of a client. Returns null for other protocols, such as TLS and HTTP/2.</summary>
    public static Conversation? ConversationOf(byte[] first) => KnownServer.All
        .Select(static server => server.CreateConversation?.Invoke())
        .Append(new HttpConversation())
        .FirstOrDefault(conversation => conversation?.Recognizes(first) == true);
}
