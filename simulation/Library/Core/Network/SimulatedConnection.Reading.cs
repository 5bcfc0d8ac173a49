using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Simulation.Network;

internal sealed partial class SimulatedConnection : IFallibleConnection
{
    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        BeginRead(buffer, cancellationToken) switch
        {
            null => _reading.ResultAsync(),
            { Failure: OperationCanceledException } => ValueTask.FromCanceled<int>(cancellationToken),
            { Failure: { } failure } => ValueTask.FromException<int>(failure),
            { Value: var length } => ValueTask.FromResult(length),
        };

    public ValueTask<Fallible<int>> TryReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        BeginRead(buffer, cancellationToken) is { } read ? ValueTask.FromResult(read) : _reading.ResultOrErrorAsync();

    // Returns null if the read has to wait.
    private Fallible<int>? BeginRead(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (buffer.IsEmpty)
        {
            throw new ArgumentException("a read of no bytes cannot tell data from the end of the stream", nameof(buffer));
        }

        Invariant.Check(!_reading.IsWaiting, "a connection has one reader at a time");
        if (cancellationToken.IsCancellationRequested)
        {
            return new OperationCanceledException(cancellationToken);
        }

        Host.Machine.CheckStopToken("read from", RemoteAddress, cancellationToken);

        if (IsClosedHere)
        {
            return ClosedHere("read from");
        }

        if (Incoming.Readable > 0)
        {
            return Incoming.Read(buffer);
        }

        if (Incoming.HasEnded)
        {
            return 0;
        }

        if (_state == State.Reset)
        {
            return ResetByPeer("read from");
        }

        _readTarget = buffer;
        _reading.Begin(static (end, token) => ((SimulatedConnection)end!).CancelRead(token), this, cancellationToken);
        return default;
    }

    private void CancelRead(CancellationToken cancellationToken)
    {
        if (_reading.IsWaiting)
        {
            _readTarget = default;
            _reading.Fail(new OperationCanceledException(cancellationToken));
        }
    }
}
