using SimGraph.Hosting.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const int Peek = 2;
    private const int DontWait = 0x1000;
    private const int InstantReadsAtEnd = 100;
    private const int ReadAtEndMilliseconds = 10;

    /// <summary>An <c>iovec</c>: one buffer of a message.</summary>
    public struct IOVector
    {
        public byte* Base;
        public nuint Count;
    }

    /// <summary>The framework's equivalent of <c>msghdr</c>.</summary>
    public struct MessageHeader
    {
        public byte* SocketAddress;
        public IOVector* IOVectors;
        public byte* ControlBuffer;
        public int SocketAddressLength;
        public int IOVectorCount;
        public int ControlBufferLength;
        public int Flags;
    }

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
        HostedSocket? any = Find(socket, ref real);
        if (any is not StreamSocket found)
        {
            return any is UdpSocket udp ? SendDatagram(udp, message, sent) : Missing(real);
        }

        for (int i = 0; i < message->IOVectorCount; i++)
        {
            IOVector part = message->IOVectors[i];
            int error = Send(found, new ReadOnlySpan<byte>(part.Base, (int)part.Count), out int count);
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
        HostedSocket? any = Find(socket, ref real);
        if (any is not StreamSocket found)
        {
            return any is UdpSocket udp ? ReceiveDatagram(udp, message, flags, received) : Missing(real);
        }

        message->Flags = 0;
        message->SocketAddressLength = 0;
        for (int i = 0; i < message->IOVectorCount && (i == 0 || found.Available > 0); i++)
        {
            IOVector part = message->IOVectors[i];
            int error = Receive(found, new Span<byte>(part.Base, (int)part.Count), flags, out int count);
            *received += count;
            if (error != 0)
            {
                return error;
            }
        }

        return 0;
    }

    private static int Send(StreamSocket socket, ReadOnlySpan<byte> bytes, out int sent)
    {
        sent = 0;
        RequireStream(socket);
        if (socket.Error != 0)
        {
            return TakeError(socket);
        }

        if (!socket.IsConnected)
        {
            return Pal(ErrorNumber.NotConnected);
        }

        if (!socket.CanWrite)
        {
            if (socket.IsNonBlocking)
            {
                return Pal(ErrorNumber.TryAgain);
            }

            WaitFor(() => socket.CanWrite || socket.IsClosed, "a peer to read");
        }

        if (socket.IsBroken)
        {
            return Pal(ErrorNumber.BrokenPipe);
        }

        sent = socket.Send(bytes);
        return 0;
    }

    private static int Receive(StreamSocket socket, Span<byte> target, int flags, out int received)
    {
        received = 0;
        if (!socket.CanRead && !socket.IsConnected)
        {
            return Pal(ErrorNumber.NotConnected);
        }

        if (!WaitUntilReadable(socket, flags))
        {
            return Pal(ErrorNumber.TryAgain);
        }

        if (socket.Available == 0 && socket.Error != 0)
        {
            return TakeError(socket);
        }

        received = socket.Receive(target, (flags & Peek) != 0);
        if (received == 0 && !target.IsEmpty && ++socket.ReadsAtEnd > InstantReadsAtEnd)
        {
            // A busy loop. Time must pass, so that the program's timeouts can end it, as they do on a real machine.
            s_threads!.Wait(static () => false, ReadAtEndMilliseconds, "a read after the end of a stream");
        }

        return 0;
    }

    /// <summary>Returns false if the call would block but must not, or has timed out.</summary>
    private static bool WaitUntilReadable(HostedSocket socket, int flags)
    {
        // Another thread may take the data before this one runs again.
        while (!socket.CanRead && !socket.IsClosed)
        {
            if (socket.IsNonBlocking || (flags & DontWait) != 0
                || !s_threads!.Wait(() => socket.CanRead || socket.IsClosed, socket.ReceiveTimeout, "a peer to write"))
            {
                return false;
            }
        }

        return true;
    }
}
