using Microsoft.Coyote.Random;
using SimGraph.Replication.Client;
using SimGraph.Replication.Peers;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Both ends of a client's connection.</summary>
public sealed class ClientRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void ClientLink_answers_what_it_accepted_before_it_retired() => Race.Explore([typeof(ClientLink)], async () =>
    {
        WaitingClient client = await WaitingClient.CreateAsync(requests: 1);
        ClientLink link = client.Link;
        Task others = Race.RunAsync(() => link.Reply(1, ResponseStatus.Done, default), () => Assert.True(link.TryRetire()));
        bool isAccepted = await link.AcquireSlotAsync(None);
        if (isAccepted)
        {
            link.Reply(2, ResponseStatus.Done, default);
        }

        await others;
        await client.AssertAnsweredAsync(isAccepted ? 2 : 1);
    });

    [Fact]
    public void Outbox_sends_each_accepted_frame_once() => Race.Explore([typeof(Outbox)], async () =>
    {
        const int BytesMax = 1024;
        var outbox = new Outbox(BytesMax);
        var connection = new CountingConnection();
        int accepted = 0;
        void Add() => Interlocked.Add(ref accepted, outbox.TryAdd(new EmptyPayload(FrameKind.Ping)) ? 1 : 0);
        Task sender = Task.Run(() => outbox.SendAllAsync(connection, None));
        for (int round = 0; round < 2; round++)
        {
            await Race.RunAsync(Add, Add, () => Assert.InRange(outbox.QueuedBytes, 0, BytesMax));
        }

        await Race.RunAsync(Add, outbox.Close, () => Assert.True(!outbox.IsClosed || !outbox.TryAdd(new EmptyPayload(FrameKind.Ping))));
        await sender;
        Assert.Equal(accepted, connection.Frames);
    });

    [Fact]
    public void SharedConnection_answers_or_fails_each_request() =>
        Race.Explore([typeof(SharedConnection), typeof(SharedConnections)], async () =>
        {
            var node = new NodeFixture();
            await node.StartPeerAsync();
            var shared = new SharedConnections(node.Platform, new ClientOptions { Addresses = [PeerAddress] });
            async Task<IClientConnection> ConnectAsync() => (await shared.ConnectAsync(PeerAddress, None)).GetOrThrow();
            Task<IClientConnection> other = Task.Run(ConnectAsync);
            IClientConnection connection = await ConnectAsync();
            Assert.Same(connection, await other);
            async Task AskAsync(byte number)
            {
                Fallible<ClientResponse> response = await connection.TryAskAsync(new(1, RequestKind.Command, new[] { number }), None);
                Assert.True(response.Failure is NetworkException || response.Value.Body.Span[0] == number);
            }

            Task requests = Race.RunTasksAsync(() => AskAsync(1), () => AskAsync(2));
            while (!requests.IsCompleted)
            {
                await connection.CloseAsync();
            }

            await requests;
            await shared.StopAsync();
            await node.StopAsync();
        });

    /// <summary>Completes some writes at once, and others later.</summary>
    private sealed class CountingConnection : ILentConnection
    {
        private bool _isWriting;

        internal int Frames { get; private set; }

        public async ValueTask BeginWriteAsync(FrameWriter frames)
        {
            Assert.False(_isWriting, "two writes overlap");
            _isWriting = true;
            if (Generator.Create().NextBoolean())
            {
                await Task.Yield();
            }

            Frames += frames.Frames;
        }

        public void EndWrite() => _isWriting = false;
    }
}
