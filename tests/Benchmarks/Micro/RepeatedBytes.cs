using SimGraph.Runtime.Network;

namespace SimGraph.Benchmarks;

/// <summary>A connection that has received the same bytes again at each read, so that a reader is measured without a network.</summary>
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
        throw new NotSupportedException("this connection is only read");

    public void CompleteWrites()
    {
    }

    public void Abort()
    {
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
