using SimGraph.Hosting.Native.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary><c>fcntl</c> and <c>ioctl</c>. No descriptor is a terminal.</summary>
internal static class ControlCalls
{
    // The commands of fcntl.
    private const int Duplicate = 0, GetDescriptorFlags = 1, SetDescriptorFlags = 2, GetStatusFlags = 3, SetStatusFlags = 4;
    private const int GetLock = 5, SetLock = 6, WaitForLock = 7, SetOwner = 8, GetOwner = 9;
    private const int GetOpenLock = 36, SetOpenLock = 37, WaitForOpenLock = 38;
    private const int DuplicateClosingOnExec = 1030, SetPipeSize = 1031, GetPipeSize = 1032;

    // The requests of ioctl.
    private const int BytesToSend = 0x5411, BytesToRead = 0x541B, SetNonBlocking = 0x5421;
    private const int KeepOnExec = 0x5450, CloseOnExec = 0x5451, SetAsync = 0x5452;

    private const int ReadOnly = 0, WriteOnly = 1, ReadWrite = 2, Async = 0x2000;

    // The default of fs.pipe-max-size.
    private const int PipeBytesMax = 1 << 20;

    public static void Register(CallTable table)
    {
        table.AddBlocking("fcntl", static call => DescriptorCalls.FileOf(call) is var file && file is not null
            && (int)call.B is GetLock or SetLock or WaitForLock or GetOpenLock or SetOpenLock or WaitForOpenLock
                ? Files.LockCalls.LockRangeAsync(call, file)
                : new(Fcntl(call, file, descriptor: (int)call.A, command: (int)call.B, argument: call.C)));
        table.Add("ioctl", static call =>
            Ioctl(call, DescriptorCalls.FileOf(call), descriptor: (int)call.A, command: (int)call.B, argument: call.C));
    }

    private static long Fcntl(SystemCall call, OpenFile? file, int descriptor, int command, long argument) => (command, file) switch
    {
        (Duplicate or DuplicateClosingOnExec, _) => DescriptorCalls.Duplicate(call, (int)argument, command != Duplicate),
        (_, null) when !DescriptorCalls.IsReal(descriptor) => -ErrorNumber.BadDescriptor,
        (GetDescriptorFlags or SetDescriptorFlags or GetStatusFlags or SetStatusFlags, null) => SystemCall.Real,
        (GetDescriptorFlags, _) => call.Process.Descriptors.ClosesOnExec(descriptor) ? 1 : 0,
        (SetDescriptorFlags, _) => SetClosesOnExec(call, descriptor, (argument & 1) != 0),
        (GetStatusFlags, not null) => FlagsOf(file) | (file.IsNonBlocking ? DescriptorCalls.NonBlocking : 0),
        (SetStatusFlags, _) when (argument & Async) != 0 => call.Program.Refuse(call, "O_ASYNC"),
        (SetStatusFlags, not null) => SetFlags(file, (int)argument),
        (SetOwner or GetOwner, _) => 0,
        (GetPipeSize, UnixSocket { IsPipe: true } pipe) => pipe.PipeBytes,
        (SetPipeSize, UnixSocket { IsPipe: true } pipe) => Resize(pipe, (uint)argument),
        (GetPipeSize, NamedPipeEnd) => NamedPipe.Capacity,
        (SetPipeSize, NamedPipeEnd) => (uint)argument > NamedPipe.Capacity ? -ErrorNumber.NotPermitted : NamedPipe.Capacity,
        (GetPipeSize or SetPipeSize, _) => -ErrorNumber.BadDescriptor,
        _ => -ErrorNumber.InvalidArgument,
    };

    private static long Ioctl(SystemCall call, OpenFile? file, int descriptor, int command, long argument) => (command, file) switch
    {
        (_, null) when !DescriptorCalls.IsReal(descriptor) => -ErrorNumber.BadDescriptor,
        (BytesToRead or SetNonBlocking or KeepOnExec or CloseOnExec, null) => SystemCall.Real,
        (KeepOnExec or CloseOnExec, _) => SetClosesOnExec(call, descriptor, command == CloseOnExec),
        (SetNonBlocking, not null) => SetBlocking(file, call.Thread.Read<int>(argument) != 0),

        // nginx asks for SIGIO on the channels to its workers, but does not need it. The signal is never sent.
        (SetAsync, UnixSocket { IsPipe: false }) => 0,
        (SetAsync, _) => call.Thread.Read<int>(argument) == 0 ? 0 : call.Program.Refuse(call, "FIOASYNC"),
        (BytesToRead or BytesToSend, StreamSocket { IsListening: true }) => -ErrorNumber.InvalidArgument,
        (BytesToRead, UnixSocket { IsWriteEnd: true } pipe) => Store(call, argument, pipe.Peer!.Available),
        (BytesToRead, HostedSocket socket) => Store(call, argument, socket.Available),
        (BytesToRead, NamedPipeEnd end) => Store(call, argument, end.Pipe.Bytes.Length),
        (BytesToRead, WatchFile watch) => Store(call, argument, watch.Watcher.UnreadBytes),
        (BytesToRead, SeekableFile regular) => Store(call, argument, (int)(regular.Length - regular.Position)),
        (BytesToSend, HostedSocket) => Store(call, argument, 0),
        (_, HostedSocket) when InterfaceRequests.Includes(command) => InterfaceRequests.Answer(call.Thread, command, argument),
        _ => -ErrorNumber.NotTerminal,
    };

    private static int FlagsOf(OpenFile file) => file switch
    {
        SeekableFile regular => regular.LibcFlags.GetValueOrDefault() & ~(OpenFlags.NonBlocking | OpenFlags.CloseOnExecute),
        ConsoleStream or UnixSocket { IsWriteEnd: true } => WriteOnly,
        NamedPipeEnd end => end.AccessMode,
        EmptyInput or WatchFile or UnixSocket { IsPipe: true } => ReadOnly,
        _ => ReadWrite,
    };

    private static long Resize(UnixSocket pipe, uint bytes)
    {
        if (bytes > PipeBytesMax)
        {
            return -ErrorNumber.NotPermitted;
        }

        pipe.PipeBytes = (int)bytes;
        (pipe.IsWriteEnd ? pipe : pipe.Peer!).RaiseEvents(SocketEvents.Write);
        return pipe.PipeBytes;
    }

    private static long SetClosesOnExec(SystemCall call, int descriptor, bool closes)
    {
        call.Process.Descriptors.SetClosesOnExec(descriptor, closes);
        return 0;
    }

    private static long SetFlags(OpenFile file, int flags)
    {
        const int Changeable = OpenFlags.Append | OpenFlags.Direct;
        if (file is SeekableFile regular)
        {
            regular.LibcFlags = (regular.LibcFlags & ~Changeable) | (flags & Changeable);
        }

        return SetBlocking(file, (flags & OpenFlags.NonBlocking) != 0);
    }

    private static long SetBlocking(OpenFile file, bool isNonBlocking)
    {
        file.IsNonBlocking = isNonBlocking;
        return 0;
    }

    private static long Store(SystemCall call, long address, int value)
    {
        call.Thread.Write(address, value);
        return 0;
    }
}
