using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Soak.Demo;

/// <summary>Shows the one-byte messages of the lock service as text: the lease, the new value, and its confirmation.</summary>
internal sealed class LockProtocol : IProtocol
{
    public string Name => "lock service";

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        List<ProtocolMessage> messages = [];
        if (server.Length > 0)
        {
            messages.Add(new ProtocolMessage(IsFromClient: false, End: 1, Invariant($"lock granted for 1 s, counter = {server[0]}")));
        }

        if (client.Length > 0)
        {
            messages.Add(new ProtocolMessage(IsFromClient: true, End: 1, Invariant($"write counter = {client[0]}")));
        }

        if (server.Length > 1)
        {
            messages.Add(new ProtocolMessage(IsFromClient: false, End: 2, "OK") { IsAnswer = true, Request = 1 });
        }

        return messages;
    }
}
