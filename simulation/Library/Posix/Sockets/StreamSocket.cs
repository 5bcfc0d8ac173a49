// After 100 reads at the end of a stream, each further one takes 10 ms, so that timeouts can end a busy loop.

namespace SimGraph.Posix.Sockets;

/// <summary>A socket that listens for connections, or carries a stream of bytes.</summary>
internal abstract class StreamSocket(MachineProgram process, bool isV6) : HostedSocket(process, isV6)
{
    /// <summary>Time must pass in a busy loop, so that the program's timeouts can end it, as they do on a real machine.</summary>
    public static readonly TimeSpan SpinTime = TimeSpan.FromMilliseconds(10);

    // The default of net.core.somaxconn.
    private const int BacklogMax = 4096;
    private const int InstantReadsAtEnd = 100;

    private int _readsAtEnd;

    public abstract bool IsListening { get; }

    /// <summary>Whether a send fails with EPIPE.</summary>
    public virtual bool IsBroken => false;

    /// <summary>Whether the program reads at the end of the stream in a busy loop. Each read then takes <see cref="SpinTime"/>.</summary>
    public bool IsSpinning => _readsAtEnd > InstantReadsAtEnd;

    /// <summary>Whether a receive finds a connection, or one that is being established.</summary>
    protected virtual bool HasPeer => IsConnected;

    /// <summary>Returns EAGAIN until <see cref="CanAccept"/>.</summary>
    public int Accept(out StreamSocket? accepted)
    {
        accepted = null;
        return !CanAccept() ? ErrorNumber.TryAgain : IsListening && TryAccept(out accepted) ? 0 : ErrorNumber.InvalidArgument;
    }

    public virtual bool CanAccept() => CanRead || !IsListening;

    /// <summary>
    /// Sends the bytes after the first <paramref name="sent"/> ones. Returns EAGAIN while some do not fit. After the first byte, an error
    /// remains pending for the next call.
    /// </summary>
    public int Send(ReadOnlySpan<byte> bytes, ref int sent)
    {
        if (this is UnixSocket { IsConnected: false })
        {
            return ErrorNumber.NotConnected;
        }

        // A Unix stream keeps its reset for the next receive.
        if (sent == 0 && this is UnixSocket { IsStream: true, IsBroken: true } unix)
        {
            return bytes.IsEmpty && !unix.HasCompletedWrites ? 0 : ErrorNumber.BrokenPipe;
        }

        while (Error == 0 && !IsBroken && !IsClosed)
        {
            int count = bytes.IsEmpty ? 0 : Put(bytes[sent..]);
            if ((sent += count) == bytes.Length)
            {
                return 0;
            }

            if (count == 0)
            {
                return ErrorNumber.TryAgain;
            }
        }

        if (sent == 0 && Error == 0)
        {
            OnFailedCall();
        }

        return sent > 0 ? 0 : Error != 0 ? TakeError() : ErrorNumber.BrokenPipe;
    }

    /// <summary>Returns EAGAIN until <see cref="HostedSocket.CanReceive"/>.</summary>
    public int Receive(Span<byte> target, bool peeks, out int received)
    {
        received = 0;
        if (!HasPeer && Error == 0)
        {
            return this is UnixSocket ? ErrorNumber.InvalidArgument : ErrorNumber.NotConnected;
        }

        if (!CanReceive())
        {
            OnNothingToReceive();
            return ErrorNumber.TryAgain;
        }

        // A reset after the end of the stream concerns only sends.
        if (Available == 0 && Error is not (0 or ErrorNumber.BrokenPipe))
        {
            return TakeError();
        }

        received = Take(target, peeks);
        _readsAtEnd += received == 0 && !target.IsEmpty && !IsSpinning ? 1 : 0;
        return 0;
    }

    protected virtual void OnNothingToReceive()
    {
    }

    protected abstract bool TryAccept(out StreamSocket? accepted);

    protected abstract int Take(Span<byte> target, bool peeks);

    /// <summary>Buffers as many bytes as fit, and returns their count.</summary>
    protected abstract int Put(ReadOnlySpan<byte> bytes);

    /// <summary>As on Linux, a backlog holds one connection more than its limit.</summary>
    protected static int LimitOf(int backlog) => (int)Math.Min((uint)backlog, BacklogMax);
}
