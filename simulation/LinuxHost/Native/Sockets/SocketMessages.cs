using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>The calls that send and receive with addresses and message headers.</summary>
internal static class SocketMessages
{
    // The layout of an mmsghdr, which begins with a msghdr.
    private const int NameLengthAt = 8, ControlLengthAt = 40, FlagsAt = 48, CountAt = 56, EntryBytes = 64;
    private const int EntriesMax = 1024;
    private const int ControlTruncated = 8, WaitForOne = 0x10000;
    private const int PacketInformationBytesMax = 40;

    private static readonly SocketOption PacketInformation = SocketOption.OfLinux(0, 8);
    private static readonly SocketOption PacketInformationV6 = SocketOption.OfLinux(41, 49);

    public static void Register(CallTable table)
    {
        SocketCalls.AddBlocking(table, "sendto", static (call, socket) =>
            SendAsync(call, socket, new Buffers(call.Thread, call.B, call.C), (int)call.D, call.E, (int)call.F));
        SocketCalls.AddBlocking(table, "recvfrom", ReceiveFromAsync);
        SocketCalls.AddBlocking(table, "sendmsg", static (call, socket) => SendMessageAsync(call, socket, call.B, (int)call.C));
        SocketCalls.AddBlocking(table, "recvmsg", static (call, socket) => ReceiveMessageAsync(call, socket, call.B, (int)call.C));
        SocketCalls.AddBlocking(table, "sendmmsg", static (call, socket) => RepeatAsync(call, socket, SendMessageAsync));
        SocketCalls.AddBlocking(table, "recvmmsg", static (call, socket) =>
            call.E != 0 ? new(call.Program.Refuse(call, "a timeout")) : RepeatAsync(call, socket, ReceiveMessageAsync));
        table.Add<RouteSocket>("sendto", static (call, socket) => socket.Write(new Buffers(call.Thread, call.B, call.C)));
        table.Add<RouteSocket>("sendmsg", static (call, socket) => socket.Write(call.Thread.Read<Header>(call.B).BuffersOf(call.Thread)));
        table.AddBlocking<RouteSocket>("recvfrom", static (call, socket) =>
            ReceiveAsync(call, socket, new Buffers(call.Thread, call.B, call.C), call.D, (call.E, call.F)));
        table.AddBlocking<RouteSocket>("recvmsg", static (call, socket) =>
        {
            Header header = call.Thread.Read<Header>(call.B);
            call.Thread.Write(call.B + ControlLengthAt, 0L);
            call.Thread.Write(call.B + FlagsAt, 0);
            return ReceiveAsync(call, socket, header.BuffersOf(call.Thread), call.C, (header.Name, call.B + NameLengthAt));
        });
    }

    private static ValueTask<long> ReceiveAsync(SystemCall call, RouteSocket socket, Buffers target, long flags, (long At, long Size) name)
    {
        _ = name.At == 0 ? 0 : AddressArguments.Write(call, RouteSocket.Kernel, name.At, name.Size);
        return !target.IsValid ? new(-ErrorNumber.InvalidArgument)
            : (int)flags == 0 ? EventCalls.TransferAsync(call, socket, target, writes: false)
            : new((flags & SocketTransfer.Peek) == 0 ? socket.Read(call.Thread, target) : socket.Peek(target, flags));
    }

    private static ValueTask<long> SendAsync(
        SystemCall call, HostedSocket socket, Buffers source, int flags, long name, int nameLength, OpenFile[]? files = null)
    {
        byte[] address = [];
        int error = !source.IsValid ? ErrorNumber.InvalidArgument
            : name == 0 || nameLength == 0 || socket is TcpSocket ? 0
            : AddressArguments.Read(call, socket, name, nameLength, out address);
        if (error == 0 && address.Length > 0 && socket is UnixSocket unix)
        {
            // Only stream sockets can be bound, so no socket receives a message that is sent to a name.
            error = !unix.IsStream ? ErrorNumber.NoSuchFile : unix.IsConnected ? ErrorNumber.AlreadyConnected : ErrorNumber.NotSupported;
        }

        return error != 0 ? new(-error) : SocketTransfer.SendAsync(call, socket, source, flags, address, files);
    }

    private static async ValueTask<long> SendMessageAsync(SystemCall call, HostedSocket socket, long address, int flags)
    {
        Header header = call.Thread.Read<Header>(address);
        Buffers source = header.BuffersOf(call.Thread);
        OpenFile[] files = [];
        if (socket is UnixSocket && PassedFiles.Read(call.Thread, header.Control, header.ControlLength, out files) is not 0 and int error)
        {
            return -error;
        }

        try
        {
            // Another thread may close the descriptors while this one waits for room.
            return await SendAsync(call, socket, source, flags, header.Name, header.NameLength, OpenFile.Retain(files));
        }
        finally
        {
            await OpenFile.ReleaseAllAsync(files);
        }
    }

    private static async ValueTask<long> ReceiveFromAsync(SystemCall call, HostedSocket socket)
    {
        var target = new Buffers(call.Thread, call.B, call.C);
        Datagram? datagram = null;
        long result = !target.IsValid ? -ErrorNumber.InvalidArgument
            : await SocketTransfer.ReceiveAsync(call, socket, target, (int)call.D, taken => datagram = taken);
        return result >= 0 && call.E != 0 && AddressArguments.Write(call, SourceOf(socket, datagram), call.E, call.F) is < 0 and var error
            ? error
            : result;
    }

    private static async ValueTask<long> ReceiveMessageAsync(SystemCall call, HostedSocket socket, long address, int flags)
    {
        Header header = call.Thread.Read<Header>(address);
        Buffers target = header.BuffersOf(call.Thread);
        Datagram? datagram = null;
        (byte[] control, bool isTruncated) = ([], false);
        long result = !target.IsValid ? -ErrorNumber.InvalidArgument
            : await SocketTransfer.ReceiveAsync(call, socket, target, flags, taken => datagram = taken, Accept);
        if (result < 0)
        {
            return result;
        }

        _ = header.Name == 0 ? 0 : AddressArguments.Write(call, SourceOf(socket, datagram), header.Name, address + NameLengthAt);
        if (datagram is not null && socket[socket.IsV6 ? PacketInformationV6 : PacketInformation] != 0)
        {
            control = new byte[Math.Clamp(header.ControlLength, 0, PacketInformationBytesMax)];
            control = control[..Math.Clamp(datagram.WritePacketInformation(socket.IsV6, control), 0, control.Length)];
        }

        int lost = (datagram?.Bytes.Length > target.Length ? SocketTransfer.Truncated : 0) | (isTruncated ? ControlTruncated : 0);
        call.Thread.Write(header.Control, control.AsSpan());
        call.Thread.Write(address + ControlLengthAt, Math.Min(PassedFiles.Pad(control.Length), header.ControlLength));
        call.Thread.Write(address + FlagsAt, lost | (flags & PassedFiles.ClosesOnExec));
        return result;

        void Accept(OpenFile[] files) => (control, isTruncated) =
            PassedFiles.Accept(call.Process.Descriptors, files, header.ControlLength, (flags & PassedFiles.ClosesOnExec) != 0);
    }

    private static async ValueTask<long> RepeatAsync(
        SystemCall call, HostedSocket socket, Func<SystemCall, HostedSocket, long, int, ValueTask<long>> transfer)
    {
        int done = 0;
        for (int flags = (int)call.D; done < Math.Min((uint)call.C, EntriesMax) && (done == 0 || socket.Error == 0); done++)
        {
            long entry = call.B + (done * EntryBytes);
            long result = await transfer(call, socket, entry, flags);
            if (result < 0)
            {
                return done > 0 ? done : result;
            }

            call.Thread.Write(entry + CountAt, (int)result);
            flags |= (flags & WaitForOne) != 0 ? SocketTransfer.DontWait : 0;
        }

        return done;
    }

    private static byte[] SourceOf(HostedSocket socket, Datagram? datagram) =>
        datagram is null ? [] : SocketAddress.Of(socket.IsV6, datagram.Source, datagram.SourcePort);

    private readonly record struct Header(long Name, int NameLength, long Vectors, long VectorCount, long Control, long ControlLength)
    {
        public Buffers BuffersOf(NativeThread thread) => Buffers.OfVectors(thread, Vectors, VectorCount);
    }
}
