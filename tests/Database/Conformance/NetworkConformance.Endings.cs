using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Conformance;

public abstract partial class NetworkConformance
{
    [Fact]
    public Task An_abort_is_a_reset_for_the_peers_read() => RunConnectedAsync(async ends =>
    {
        ValueTask<int> reading = ends.Far.ReadAsync(new byte[8], CancellationToken.None);
        ends.Near.Abort();
        NetworkException failure = await Assert.ThrowsAsync<NetworkException>(async () => await reading);
        Assert.Equal(NetworkError.Reset, failure.Error);
    });

    [Fact]
    public Task An_abort_is_a_reset_for_a_peer_that_reads_later() => RunConnectedAsync(async ends =>
    {
        await ends.Near.WriteAsync(new byte[500], CancellationToken.None);
        ends.Near.Abort();
        Assert.Equal(NetworkError.Reset, (await ReadUntilFailureAsync(ends.Far)).Error);
    });

    [Fact]
    public Task An_abort_is_a_reset_for_the_peers_writes() => RunConnectedAsync(async ends =>
    {
        ends.Near.Abort();
        Assert.Equal(NetworkError.Reset, (await WriteUntilFailureAsync(ends.Server, ends.Far)).Error);
    });

    [Fact]
    public Task A_reset_that_a_write_has_reported_never_reads_as_a_clean_end() => RunConnectedAsync(async ends =>
    {
        await ends.Near.WriteAsync(new byte[5], CancellationToken.None);
        ends.Near.Abort();
        await WriteUntilFailureAsync(ends.Server, ends.Far);
        Assert.Equal(NetworkError.Reset, (await ReadUntilFailureAsync(ends.Far)).Error);
        Assert.Equal(NetworkError.Reset, (await ReadUntilFailureAsync(ends.Far)).Error);
    });

    [Fact]
    public Task A_reset_fails_both_a_pending_read_and_a_pending_write() => RunConnectedAsync(async ends =>
    {
        Task writing = ends.Far.WriteAsync(new byte[MoreThanAnyBuffer], CancellationToken.None).AsTask();
        Task<int> reading = ends.Far.ReadAsync(new byte[8], CancellationToken.None).AsTask();
        ends.Near.Abort();
        await Assert.ThrowsAsync<NetworkException>(() => reading);
        await Assert.ThrowsAsync<NetworkException>(() => writing);
    });

    [Fact]
    public Task A_machine_reaches_its_own_listener_on_the_loopback_address() => RunAsync(async (server, _) =>
    {
        await using IListener listener = await server.Network.ListenAsync(new NetworkAddress("127.0.0.1", 0), CancellationToken.None);
        ValueTask<IConnection> accepting = listener.AcceptAsync(CancellationToken.None);
        await using IConnection near = await server.Network.ConnectAsync(listener.LocalAddress, CancellationToken.None);
        await using IConnection far = await accepting;
        await near.WriteAsync(Pattern(3, seed: 1), CancellationToken.None);
        Assert.Equal(Pattern(3, seed: 1), await ReadExactlyAsync(far, 3));
    });

    [Fact]
    public Task An_abort_ends_the_peers_pending_write() => RunConnectedAsync(async ends =>
    {
        Task writing = ends.Far.WriteAsync(new byte[MoreThanAnyBuffer], CancellationToken.None).AsTask();
        Assert.False(writing.IsCompleted);
        ends.Near.Abort();
        NetworkException failure = await Assert.ThrowsAsync<NetworkException>(() => writing);
        Assert.Equal(NetworkError.Reset, failure.Error);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Closing_a_connection_ends_its_own_pending_read(bool abort) => RunConnectedAsync(async ends =>
    {
        Task<int> reading = ends.Near.ReadAsync(new byte[8], CancellationToken.None).AsTask();
        await CloseAsync(ends.Near, abort);
        await EndsByClosingAsync(reading);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Closing_a_connection_ends_its_own_pending_write(bool abort) => RunConnectedAsync(async ends =>
    {
        Task writing = ends.Near.WriteAsync(new byte[MoreThanAnyBuffer], CancellationToken.None).AsTask();
        Assert.False(writing.IsCompleted);
        await CloseAsync(ends.Near, abort);
        await EndsByClosingAsync(writing);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_closed_connection_refuses_reads_and_writes(bool abort) => RunConnectedAsync(async ends =>
    {
        await CloseAsync(ends.Near, abort);
        await EndsByClosingAsync(ends.Near.ReadAsync(new byte[8], CancellationToken.None).AsTask());
        await EndsByClosingAsync(ends.Near.WriteAsync(new byte[8], CancellationToken.None).AsTask());
    });

    [Fact]
    public Task Closing_is_idempotent_in_every_order() => RunConnectedAsync(async ends =>
    {
        await ends.Near.DisposeAsync();
        await ends.Near.DisposeAsync();
        ends.Near.Abort();
        ends.Near.CompleteWrites();
        ends.Far.Abort();
        ends.Far.Abort();
        ends.Far.CompleteWrites();
        await ends.Far.DisposeAsync();
    });

    [Fact]
    public Task Disposal_ends_the_peers_reads() => RunConnectedAsync(async ends =>
    {
        ValueTask<int> reading = ends.Far.ReadAsync(new byte[8], CancellationToken.None);
        await ends.Near.DisposeAsync();
        Assert.Equal(0, await reading);
    });

    [Fact]
    public Task Disposal_with_unread_bytes_resets_the_peer() => RunConnectedAsync(async ends =>
    {
        await ends.Far.WriteAsync(new byte[2], CancellationToken.None);
        await ReadExactlyAsync(ends.Near, 1);
        await ends.Near.DisposeAsync();
        Assert.Equal(NetworkError.Reset, (await ReadUntilFailureAsync(ends.Far)).Error);
    });

    [Fact]
    public Task Disposal_with_a_pending_read_resets_the_peer() => RunConnectedAsync(async ends =>
    {
        Task reading = ends.Near.ReadAsync(new byte[8], CancellationToken.None).AsTask();
        await ends.Near.DisposeAsync();
        await EndsByClosingAsync(reading);
        if (!AnnouncesEnds)
        {
            Assert.Equal(NetworkError.Reset, (await ReadUntilFailureAsync(ends.Far)).Error);
        }
    });

    [Fact]
    public Task A_disposed_connection_resets_a_peer_that_keeps_writing() => RunConnectedAsync(async ends =>
    {
        await ends.Near.DisposeAsync();
        Assert.Equal(NetworkError.Reset, (await WriteUntilFailureAsync(ends.Server, ends.Far)).Error);
    });

    [Fact]
    public Task Bytes_and_end_of_stream_that_arrived_before_a_reset_can_still_be_read() => RunConnectedAsync(async ends =>
    {
        byte[] sent = Pattern(100, 20);
        await ends.Near.WriteAsync(sent, CancellationToken.None);
        await ends.Near.DisposeAsync();
        await WriteUntilFailureAsync(ends.Server, ends.Far);
        Assert.Equal(sent, await ReadToEndAsync(ends.Far));
    });

    private static async Task CloseAsync(IConnection connection, bool abort)
    {
        if (abort)
        {
            connection.Abort();
        }
        else
        {
            await connection.DisposeAsync();
        }
    }
}
