namespace SimGraph.Simulation.Trace.Messages;

/// <summary>HTTP/2, and the gRPC calls that it carries.</summary>
internal sealed class Http2Protocol : IProtocol
{
    public string Name => "HTTP/2";

    public bool ExpectsAnswers => true;

    private static ReadOnlySpan<byte> Preface => "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (!client.StartsWith(Preface))
        {
            return null;
        }

        List<ProtocolMessage> messages = [new(true, Preface.Length, "start HTTP/2") { IsRoutine = true }];
        var requests = new Http2Frames(messages, requests: null);
        requests.Read(client, Preface.Length);
        new Http2Frames(messages, requests).Read(server, 0);
        return messages;
    }
}
