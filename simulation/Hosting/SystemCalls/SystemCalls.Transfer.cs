using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;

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
        HostedSocket? any = Find(socket, ref real);
        if (any is not StreamSocket found)
        {
            return any is UdpSocket udp ? ReceiveDatagram(udp, message, flags, received) : Missing(real);
        }

        message->Flags = 0;
        message->SocketAddressLength = 0;
        var parts = new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount);
        Span<byte> target = parts is [var only] ? new Span<byte>(only.Base, (int)only.Count)
            : new byte[Math.Min(LengthOf(parts), Math.Max(found.Available, CopyBlockBytes))];
        int error = Receive(found, target, flags, out int count);
        *received = parts.Length == 1 ? count : Scatter(target[..count], parts);
        return error;
    }

    /// <summary>The file may be a real one.</summary>
    public static int SendFile(nint socket, nint file, long offset, long count, long* sent, ref bool real)
    {
        *sent = 0;
        if (Find(socket, ref real) is not StreamSocket found)
        {
            return Missing(real);
        }

        int length = (int)Math.Min(count, CopyBlockBytes);
        fixed (byte* block = new byte[length])
        {
            int read = ReadAnyFile(file, block, length, offset);
            int done = 0;
            int error = read < 0 ? Pal(ErrorNumber.InputOutput) : Send(found, new ReadOnlySpan<byte>(block, read), flags: 0, out done);
            *sent = done;
            return done > 0 ? 0 : error;
        }
    }

    private static int Send(StreamSocket socket, ReadOnlySpan<byte> bytes, int flags, out int sent) =>
        SendBytes(socket, bytes, flags, out sent) is var error and not 0 ? Pal(error) : 0;

    /// <summary>A blocking send returns early only after a timeout or an error. Returns an errno if nothing was sent.</summary>
    private static int SendBytes(StreamSocket socket, ReadOnlySpan<byte> bytes, int flags, out int sent)
    {
        sent = 0;
        RequireStream(socket);
        if (socket is UnixSocket { IsConnected: false })
        {
            return ErrorNumber.NotConnected;
        }

        while (socket.Error == 0 && !socket.IsBroken && !socket.IsClosed)
        {
            if (bytes.IsEmpty || (socket.CanWrite && (sent += socket.Send(bytes[sent..])) == bytes.Length))
            {
                return 0;
            }

            if (!socket.CanWrite && ((flags & DontWait) != 0
                || !WaitUntil(socket, () => socket.CanWrite || socket.IsClosed, socket.SendTimeout, "a peer to read")))
            {
                return sent > 0 ? 0 : ErrorNumber.TryAgain;
            }
        }

        return sent > 0 ? 0 : socket.Error != 0 ? socket.TakeError() : ErrorNumber.BrokenPipe;
    }

    private static int Receive(StreamSocket socket, Span<byte> target, int flags, out int received) =>
        ReceiveBytes(socket, target, flags, out received) is var error and not 0 ? Pal(error) : 0;

    /// <summary>Returns an errno, or 0.</summary>
    private static int ReceiveBytes(StreamSocket socket, Span<byte> target, int flags, out int received)
    {
        received = 0;
        if (socket is { IsConnected: false, Error: 0 } and not TcpSocket { IsConnecting: true })
        {
            return socket is UnixSocket ? ErrorNumber.InvalidArgument : ErrorNumber.NotConnected;
        }

        if (!WaitUntilReadable(socket, flags))
        {
            return ErrorNumber.TryAgain;
        }

        // A reset after the end of the stream concerns only sends.
        if (socket.Available == 0 && socket.Error is not (0 or ErrorNumber.BrokenPipe))
        {
            return socket.TakeError();
        }

        received = socket.Receive(target, (flags & Peek) != 0);
        if (received == 0 && !target.IsEmpty && ++socket.ReadsAtEnd > InstantReadsAtEnd)
        {
            // A busy loop. Time must pass, so that the program's timeouts can end it, as they do on a real machine.
            s_threads!.Wait(static () => false, ReadAtEndMilliseconds, "a read after the end of a stream");
        }

        return 0;
    }

    private static long LengthOf(ReadOnlySpan<IOVector> parts)
    {
        long length = 0;
        foreach (IOVector part in parts)
        {
            length += (long)part.Count;
        }

        return length;
    }

    /// <summary>Copies as many bytes as fit, and returns their count.</summary>
    private static int Scatter(ReadOnlySpan<byte> bytes, ReadOnlySpan<IOVector> parts)
    {
        int done = 0;
        foreach (IOVector part in parts)
        {
            int count = Math.Min(bytes.Length - done, (int)part.Count);
            bytes.Slice(done, count).CopyTo(new Span<byte>(part.Base, count));
            done += count;
        }

        return done;
    }

    /// <summary>Returns false if the call would block but must not, or has timed out.</summary>
    private static bool WaitUntilReadable(HostedSocket socket, int flags)
    {
        // Another thread may take the data before this one runs again.
        while (!socket.CanRead && !socket.IsClosed)
        {
            if ((flags & DontWait) != 0
                || !WaitUntil(socket, () => socket.CanRead || socket.IsClosed, socket.ReceiveTimeout, "a peer to write"))
            {
                return false;
            }
        }

        return true;
    }
}
