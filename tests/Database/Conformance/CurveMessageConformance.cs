using SimGraph.Runtime;
using SimGraph.Runtime.Production;
using SimGraph.Tests.ZeroMq;
using SimGraph.ZeroMq;

namespace SimGraph.Tests.Conformance;

/// <summary>The contract of message sockets also holds with CURVE keys, where every connection passes through a relay.</summary>
public sealed class CurveMessageConformance : MessageConformance
{
    protected override int LargeMessageBytes => 64 * 1024;

    protected override string HostOf(IPlatform platform) => "127.0.0.1";

    protected override async Task RunAsync(Func<IPlatform, IPlatform, Task> body)
    {
        var key = new TestKey();
        await using var server = new NetMqSockets("server") { Keys = key.Trusting(key) };
        await using var client = new NetMqSockets("client") { Keys = key.Trusting(key) };
        var network = new SocketNetwork();
        await Task.Run(() => body(new LoopbackPlatform("server", network, server), new LoopbackPlatform("client", network, client)));
    }
}
