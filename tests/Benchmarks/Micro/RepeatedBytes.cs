using SimGraph.Runtime.Network;

namespace SimGraph.Benchmarks;

/// <summary>A connection that returns the same bytes from every read, so that a reader can be measured without a network.</summary>
internal sealed class RepeatedBytes(ReadOnlyMemory<byte> bytes) : IConnection
{
    public NetworkAddress LocalAddress { get; } = new("here", 1);

    public NetworkAddress RemoteAddress { get; } = new("there", 2);

    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        bytes.CopyTo(buffer);
        return ValueTask.FromResult(bytes.Length);
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken) =>
        throw new NotSupportedException("this connection is read-only");

    public void CompleteWrites()
    {
    }

    public void Abort()
    {
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
