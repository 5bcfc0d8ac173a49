using SimGraph.Runtime.Network;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>
/// A connection in the pool of an <c>HttpClient</c>. It serves one request after another, and the pool reads from it in between. So all
/// its calls belong to the pool's task, and not to the task whose request happens to make them.
/// </summary>
internal sealed class PooledConnection(SimulatedTask pool, IConnection connection) : Stream
{
    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    public static ValueTask<Stream> OpenAsync(Incarnation process, NetworkAddress address, CancellationToken token)
    {
        async ValueTask<Stream> ConnectAsync() =>
            new PooledConnection(process.HttpPoolTask, await process.World.OpenNetwork(process).ConnectAsync(address, token));

        using SimulatedTask.Interruption asPool = process.HttpPoolTask.Enter();
        return ConnectAsync();
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        async ValueTask<int> ReceiveAsync() => buffer.IsEmpty ? 0 : await connection.ReadAsync(buffer, cancellationToken);

        using SimulatedTask.Interruption asPool = pool.Enter();
        return ReceiveAsync();
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        async ValueTask SendAsync() => await connection.WriteAsync(buffer, cancellationToken);

        using SimulatedTask.Interruption asPool = pool.Enter();
        return SendAsync();
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush()
    {
    }

    public override int Read(byte[] buffer, int offset, int count) => throw Blocking();

    public override void Write(byte[] buffer, int offset, int count) => throw Blocking();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        // A simulated connection closes at once.
        _ = connection.DisposeAsync().AsTask();
        base.Dispose(disposing);
    }

    private InvalidOperationException Blocking() => new(pool.Incarnation.World.ReportBlockingWait(OutsideCall.Find(), TimeSpan.Zero));
}
