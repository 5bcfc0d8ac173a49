using SimGraph.Coyote.Platform;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>A client whose requests, numbered from 1, wait for their responses.</summary>
internal sealed class WaitingClient
{
    private readonly IConnection _far;

    private WaitingClient(int slots)
    {
        (IConnection near, _far) = NodeFixture.Connect();
        Link = new ClientLink(near, new CoyoteClock(), slots, FrameFormat.DefaultPayloadMax);
    }

    internal ClientLink Link { get; }

    internal static async Task<WaitingClient> CreateAsync(int requests)
    {
        var client = new WaitingClient(requests);
        for (int request = 0; request < requests; request++)
        {
            Assert.True(await client.Link.AcquireSlotAsync(CancellationToken.None));
        }

        return client;
    }

    internal PendingWrite Write(ulong number) => new(new LogPosition(number, 1), Link, number) { ProposedAt = 0 };

    /// <summary>Retires the link, and asserts that each request has exactly one response.</summary>
    internal async Task AssertAnsweredAsync(int requests)
    {
        Link.TryRetire();
        await Link.WriteAsync(CancellationToken.None);
        var answered = new Queue<int>();
        var reader = new FrameReader(_far, FrameFormat.DefaultPayloadMax);
        while (await reader.FillAsync(CancellationToken.None))
        {
            while (reader.TryRead(out _, out ReadOnlyMemory<byte> payload))
            {
                answered.Enqueue((int)ClientResponse.Decode(payload.Span).Id);
            }
        }

        Assert.Equal(Enumerable.Range(1, requests), answered.Order());
    }
}
