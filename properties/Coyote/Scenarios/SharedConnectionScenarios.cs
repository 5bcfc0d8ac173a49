using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.Client;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>Concurrent requests on one connection to an echo server. No time passes, so a lost wake-up is a deadlock.</summary>
public sealed class SharedConnectionScenarios
{
    private static readonly NetworkAddress Address = new("server", 1);
    private static readonly CancellationToken None = CancellationToken.None;

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public void Each_request_gets_its_own_response_or_fails_with_the_connection(bool isStopped)
    {
        CoyoteTest.Run(async _ =>
        {
            var site = new CoyoteSite();
            IListener listener = await site.AddMachine("server").Network.ListenAsync(Address, None);
            var shared = new SharedConnections(site.AddMachine("client"), new ClientOptions { Addresses = [Address] });
            Task server = Task.Run(() => EchoAsync(listener));
            IClientConnection connection = (await shared.ConnectAsync(Address, None)).GetOrThrow();
            Task<bool>[] requests = [.. Enumerable.Range(0, 3).Select(number => Task.Run(() => TryAskAsync(connection, (byte)number)))];
            if (isStopped)
            {
                await connection.CloseAsync();
                await shared.StopAsync();
            }

            foreach (Task<bool> request in requests)
            {
                Assert.True(await request || isStopped);
            }

            await shared.StopAsync();
            await server;
            await listener.DisposeAsync();
            site.AssertNothingLeft();
        }, Sample.Of($"shared connection, stopped {isStopped}", 100));
    }

    private static async Task<bool> TryAskAsync(IClientConnection connection, byte number)
    {
        try
        {
            var request = new ClientRequest(1, RequestKind.Command, new[] { number });
            ClientResponse response = (await connection.TryAskAsync(request, None)).GetOrThrow();
            Assert.Equal([number], response.Body.ToArray());
            return true;
        }
        catch (NetworkException)
        {
            return false;
        }
    }

    private static async Task EchoAsync(IListener listener)
    {
        await using IConnection connection = await listener.AcceptAsync(None);
        var reader = new FrameReader(connection, FrameFormat.DefaultPayloadMax);
        try
        {
            while (await reader.FillAsync(None))
            {
                var writer = new FrameWriter();
                while (reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
                {
                    if (kind == FrameKind.ClientRequest)
                    {
                        ClientRequest request = ClientRequest.Decode(payload.Span);
                        writer.Write(new ClientResponse(request.Id, ResponseStatus.Done, request.Body));
                    }
                    else
                    {
                        writer.Write(new HandshakeReply(HandshakeRequest.CurrentVersion, 1, HandshakeVerdict.Accepted, string.Empty));
                    }
                }

                await connection.WriteAsync(writer.Written, None);
            }
        }
        catch (NetworkException)
        {
            // The client has aborted the connection.
        }
    }
}
