using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const int Peek = 2;
    private const int DontWait = 0x1000;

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
        int error = Result(ReceiveBytes(found, target, flags, out int count));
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
        Result(SendBytes(socket, bytes, flags, out sent));

    /// <summary>A blocking send returns early only after a timeout or an error. Returns an errno if nothing was sent.</summary>
    private static int SendBytes(StreamSocket socket, ReadOnlySpan<byte> bytes, int flags, out int sent)
    {
        sent = 0;
        RequireStream(socket);
        int error;
        do
        {
            error = socket.Send(bytes, ref sent);
        }
        while (error == ErrorNumber.TryAgain && (flags & DontWait) == 0
            && WaitUntil(socket, socket.CanSend, socket.SendTimeout, "a peer to read"));

        return sent > 0 ? 0 : error;
    }

    /// <summary>Returns an errno, or 0.</summary>
    private static int ReceiveBytes(StreamSocket socket, Span<byte> target, int flags, out int received)
    {
        int error;
        do
        {
            error = socket.Receive(target, (flags & Peek) != 0, out received);
        }
        while (error == ErrorNumber.TryAgain && WaitUntilReadable(socket, flags));

        if (error == 0 && socket.IsSpinning)
        {
            Caller.Threads.Wait(static () => false, (int)StreamSocket.SpinTime.TotalMilliseconds, "a read after the end of a stream");
        }

        return error;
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
    private static bool WaitUntilReadable(HostedSocket socket, int flags) =>
        (flags & DontWait) == 0 && WaitUntil(socket, socket.CanReceive, socket.ReceiveTimeout, "a peer to write");
}
