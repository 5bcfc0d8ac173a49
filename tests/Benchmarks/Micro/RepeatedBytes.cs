using SimGraph.Runtime.Network;

namespace SimGraph.Benchmarks;

/// <summary>A connection that returns the same bytes again and again, so that a reader can be measured without a network.</summary>
internal sealed class RepeatedBytes(ReadOnlyMemory<byte> bytes) : IConnection
{
    private int _position;

    public NetworkAddress LocalAddress { get; } = new("here", 1);

    public NetworkAddress RemoteAddress { get; } = new("there", 2);

    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        int count = Math.Min(buffer.Length, bytes.Length - _position);
        bytes.Slice(_position, count).CopyTo(buffer);
        _position = (_position + count) % bytes.Length;
        return ValueTask.FromResult(count);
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
