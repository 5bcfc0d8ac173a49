using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Sends and receives on sockets.</summary>
internal static unsafe class SocketTransferHandlers
{
    public static int Send(nint socket, byte* buffer, int count, int flags, int* sent, ref bool real)
    {
        var part = new IOVector { Base = buffer, Count = (nuint)count };
        var message = new MessageHeader { IOVectors = &part, IOVectorCount = 1 };
        long total;
        int error = SendMessage(socket, &message, flags, &total, ref real);
        *sent = (int)total;
        return error;
    }

    public static int Receive(nint socket, byte* buffer, int count, int flags, int* received, ref bool real)
    {
        var part = new IOVector { Base = buffer, Count = (nuint)count };
        var message = new MessageHeader { IOVectors = &part, IOVectorCount = 1 };
        long total;
        int error = ReceiveMessage(socket, &message, flags, &total, ref real);
        *received = (int)total;
        return error;
    }

    public static int SendMessage(nint socket, MessageHeader* message, int flags, long* sent, ref bool real)
    {
        *sent = 0;
        Caller.Process?.Observer?.Network.OnMessage();
        HostedSocket? any = CallerSockets.Find(socket, ref real);
        if (any is not StreamSocket found)
        {
            return any is UdpSocket udp ? Datagrams.SendDatagram(udp, message, sent) : CallerSockets.Missing(real);
        }

        for (int i = 0; i < message->IOVectorCount; i++)
        {
            IOVector part = message->IOVectors[i];
            int error = Send(found, new ReadOnlySpan<byte>(part.Base, (int)part.Count), flags, out int count);
            *sent += count;
            if (error != 0)
            {
                return *sent > 0 ? 0 : error;
            }

            if (count < (int)part.Count)
            {
                break;
            }
        }

        return 0;
    }

    public static int ReceiveMessage(nint socket, MessageHeader* message, int flags, long* received, ref bool real)
    {
        *received = 0;
        HostedSocket? any = CallerSockets.Find(socket, ref real);
        if (any is not StreamSocket found)
        {
            return any is UdpSocket udp ? Datagrams.ReceiveDatagram(udp, message, flags, received) : CallerSockets.Missing(real);
        }

        message->Flags = 0;
        message->SocketAddressLength = 0;
        var parts = new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount);
        Span<byte> target = parts is [var only] ? new Span<byte>(only.Base, (int)only.Count)
            : new byte[Math.Min(CallBuffers.LengthOf(parts), Math.Max(found.Available, FileTransferHandlers.CopyBlockBytes))];
        int error = Errno.SocketResult(ReceiveBytes(found, target, flags, out int count));
        *received = parts.Length == 1 ? count : CallBuffers.Scatter(target[..count], parts);
        return error;
    }

    /// <summary>The file may be a real one.</summary>
    public static int SendFile(nint socket, nint file, long offset, long count, long* sent, ref bool real)
    {
        *sent = 0;
        if (CallerSockets.Find(socket, ref real) is not StreamSocket found)
        {
            return CallerSockets.Missing(real);
        }

        int length = (int)Math.Min(count, FileTransferHandlers.CopyBlockBytes);
        fixed (byte* block = new byte[length])
        {
            int read = FileTransferHandlers.ReadAnyFile(file, block, length, offset);
            int done = 0;
            int error = read < 0 ? Errno.ToPal(ErrorNumber.InputOutput)
                : Send(found, new ReadOnlySpan<byte>(block, read), flags: 0, out done);
            *sent = done;
            return done > 0 ? 0 : error;
        }
    }

    private static int Send(StreamSocket socket, ReadOnlySpan<byte> bytes, int flags, out int sent) =>
        Errno.SocketResult(SendBytes(socket, bytes, flags, out sent));

    /// <summary>A blocking send returns early only after a timeout or an error. Returns an errno if nothing was sent.</summary>
    internal static int SendBytes(StreamSocket socket, ReadOnlySpan<byte> bytes, int flags, out int sent)
    {
        sent = 0;
        UnixSocketHandlers.RequireStream(socket);
        Caller.Process?.Observer?.Network.OnSending(socket, bytes);
        Caller.Process?.Detector?.Order.Send(ThreadControl.Self!.Actor!, socket.LocalPort, socket.RemotePort);
        int error;
        do
        {
            error = socket.Send(bytes, ref sent);
        }
        while (error == ErrorNumber.TryAgain && (flags & PalSocket.DontWait) == 0
            && CallerSockets.WaitUntil(socket, socket.CanSend, socket.SendTimeout, "a peer to read"));

        return sent > 0 ? 0 : error;
    }

    /// <summary>Returns an errno, or 0.</summary>
    internal static int ReceiveBytes(StreamSocket socket, Span<byte> target, int flags, out int received)
    {
        Caller.Process?.Observer?.Network.OnReceiving(socket);
        int error;
        do
        {
            error = socket.Receive(target, (flags & PalSocket.Peek) != 0, out received);
        }
        while (error == ErrorNumber.TryAgain && WaitUntilReadable(socket, flags));

        if (error == 0)
        {
            Caller.Process?.Detector?.Order.Receive(ThreadControl.Self!.Actor!, socket.RemotePort, socket.LocalPort);
        }

        if (error == 0 && socket.IsSpinning)
        {
            Caller.Threads.Wait(static () => false, (int)StreamSocket.SpinTime.TotalMilliseconds, "a read after the end of a stream");
        }

        return error;
    }

    /// <summary>Returns false if the call would block but must not, or has timed out.</summary>
    internal static bool WaitUntilReadable(HostedSocket socket, int flags) =>
        (flags & PalSocket.DontWait) == 0 && CallerSockets.WaitUntil(socket, socket.CanReceive, socket.ReceiveTimeout, "a peer to write");
}
