using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>Moves bytes between the memory of a program and a socket or pipe.</summary>
internal static class SocketTransfer
{
    public const int Peek = 2;
    public const int Truncated = 0x20;
    public const int DontWait = 0x40;

    private const int Urgent = 1, WaitForAll = 0x100, ErrorQueue = 0x2000, NoSignal = 0x4000;

    // More than any socket takes at once, so that a large buffer is not copied again for each partial write.
    private const int BlockBytes = 256 * 1024;

    public static async ValueTask<long> SendAsync(
        SystemCall call, HostedSocket socket, Buffers source, int flags, byte[] address, OpenFile[]? files = null)
    {
        var wait = new SocketWait(call, socket, socket.SendTimeout, (flags & DontWait) != 0);
        long result = socket switch
        {
            _ when (flags & Urgent) != 0 => call.Program.Refuse(call, "MSG_OOB"),
            UdpSocket udp => udp.Send(source.Gather(0, Datagram.BytesMax + 1), address) is var error and not 0 ? -error : source.Length,
            UnixSocket { IsStream: false } when source.Length > BlockBytes => -ErrorNumber.MessageTooLong,
            _ => await SendAsync(wait, (StreamSocket)socket, source, files),
        };
        if (result == -ErrorNumber.BrokenPipe && (flags & NoSignal) == 0 && socket is TcpSocket or UnixSocket { IsStream: true })
        {
            call.Thread.Signal(Signals.BrokenPipe);
        }

        return result;
    }

    /// <param name="call">The call.</param>
    /// <param name="socket">Its socket.</param>
    /// <param name="target">Its buffers.</param>
    /// <param name="flags">Its MSG_ flags.</param>
    /// <param name="onDatagram">Receives the datagram of a UDP socket.</param>
    /// <param name="onFiles">Receives passed files. Those to which it takes no reference are closed.</param>
    public static async ValueTask<long> ReceiveAsync(
        SystemCall call, HostedSocket socket, Buffers target, int flags, Action<Datagram>? onDatagram = null,
        Action<OpenFile[]>? onFiles = null)
    {
        if ((flags & (Urgent | ErrorQueue)) != 0)
        {
            return (flags & Urgent) != 0 ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        var wait = new SocketWait(call, socket, socket.ReceiveTimeout, (flags & DontWait) != 0);
        bool wantsAll = (flags & (WaitForAll | Peek)) == WaitForAll && socket is TcpSocket or UnixSocket { IsStream: true };
        int done = 0;
        while (true)
        {
            long result = socket is UdpSocket udp ? Take(udp, target, flags, onDatagram) : Take((StreamSocket)socket, target, done, flags);
            if (result == -ErrorNumber.TryAgain && (result = await wait.UntilAsync(socket.CanReceive, "a peer to write")) == 0)
            {
                continue;
            }

            if (result == 0 && socket is StreamSocket { IsSpinning: true })
            {
                long deadline = TimeValue.DeadlineOf(call.Program, (int)StreamSocket.SpinTime.TotalMilliseconds);
                await call.Thread.WaitAsync(null, "a read after the end of a stream", deadline, isInterruptible: false);
            }

            done += (int)Math.Max(result, 0);
            if ((socket as UnixSocket)?.TakeArrived() is [_, ..] files)
            {
                onFiles?.Invoke(files);
                await OpenFile.ReleaseAllAsync(files);
                wantsAll = false;
            }

            if (result <= 0 || !wantsAll || done == target.Length || socket.Error != 0)
            {
                return done > 0 ? done : result;
            }
        }
    }

    private static async ValueTask<long> SendAsync(SocketWait wait, StreamSocket socket, Buffers source, OpenFile[]? files)
    {
        int done = 0;
        long result;
        do
        {
            byte[] block = source.Gather(done, BlockBytes);
            int sent = 0;
            do
            {
                result = -socket.Send(block, ref sent);
                if (sent > 0 && files is [_, ..])
                {
                    ((UnixSocket)socket).Pass(files, sent);
                    files = null;
                }
            }
            while (result == -ErrorNumber.TryAgain && (result = await wait.UntilAsync(socket.CanSend, "a peer to read")) == 0);

            done += sent;
        }
        while (result == 0 && done < source.Length && socket is { Error: 0, IsBroken: false, IsClosed: false });

        return done > 0 ? done : result;
    }

    private static long Take(StreamSocket socket, Buffers target, int offset, int flags)
    {
        byte[] bytes = new byte[Math.Min(target.Length - offset, Math.Max(socket.Available, 1))];
        int error = socket.Receive(bytes, (flags & Peek) != 0, out int count);
        return error != 0 ? -error : target.Scatter(bytes.AsSpan(0, count), offset);
    }

    private static long Take(UdpSocket socket, Buffers target, int flags, Action<Datagram>? onDatagram)
    {
        int error = socket.Receive((flags & Peek) != 0, out Datagram? datagram);
        if (datagram is null)
        {
            return -error;
        }

        int count = target.Scatter(datagram.Bytes);
        onDatagram?.Invoke(datagram);
        return (flags & Truncated) != 0 ? datagram.Bytes.Length : count;
    }
}
