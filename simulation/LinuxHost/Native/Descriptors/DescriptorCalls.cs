using SimGraph.Hosting.Native.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>The calls that apply to every kind of descriptor.</summary>
internal static class DescriptorCalls
{
    public const int NonBlocking = 0x800;
    public const int ClosesOnExec = 0x80000;

    private const int FirstReal = NativeProcess.FirstRealDescriptor;
    private const int ConsoleBlockBytes = 1 << 20;

    public static void Register(CallTable table)
    {
        table.AddBlocking("read", static call => ReadAsync(call, descriptor: (int)call.A, new Buffers(call.Thread, call.B, call.C)));
        table.AddBlocking("readv", static call =>
            ReadAsync(call, descriptor: (int)call.A, Buffers.OfVectors(call.Thread, call.B, (int)call.C)));
        table.AddBlocking("write", static call => WriteAsync(call, new Buffers(call.Thread, call.B, call.C)));
        table.AddBlocking("writev", static call => WriteAsync(call, Buffers.OfVectors(call.Thread, call.B, (int)call.C)));
        table.AddBlocking("close", CloseAsync);
        table.AddBlocking("close_range", CloseRangeAsync);
        table.Add("dup", static call => Duplicate(call, lowest: 0, closesOnExec: false));
        table.AddBlocking("dup2", static call => ReplaceAsync(call, closesOnExec: false));
        table.AddBlocking("dup3", static call => (int)call.A == (int)call.B || ((int)call.C & ~ClosesOnExec) != 0
            ? new(-ErrorNumber.InvalidArgument)
            : ReplaceAsync(call, (int)call.C != 0));
        table.Add("pipe", static call => OpenPair(call, UnixSocket.CreatePipe(call.Program), call.A, flags: 0));
        table.Add("pipe2", static call => OpenPair(call, UnixSocket.CreatePipe(call.Program), call.A, call.B));
        ControlCalls.Register(table);
        EventCalls.Register(table);
        Readiness.Register(table);
    }

    /// <summary>Returns the descriptors of a first process: an empty input, and the console.</summary>
    public static DescriptorTable Standard(Machine machine, IProgramOutput output)
    {
        var table = new DescriptorTable(NativeProcess.FirstDescriptor, FirstReal);
        table.Put(0, new EmptyInput());
        table.Put(1, new ConsoleStream(machine, output, isError: false));
        table.Put(2, new ConsoleStream(machine, output, isError: true));
        return table;
    }

    public static bool IsReal(int descriptor) => descriptor is >= FirstReal and < NativeProcess.FirstDescriptor;

    /// <summary>The result of a call whose first argument is not a descriptor of the right kind.</summary>
    public static long Mismatch(SystemCall call, int error) =>
        IsReal((int)call.A) || FileOf(call) is not null ? -error : -ErrorNumber.BadDescriptor;

    public static OpenFile? FileOf(SystemCall call) => call.Process.Descriptors.Get<OpenFile>((int)call.A);

    /// <summary>Returns a descriptor for a new file that holds no resources yet. The flags are O_NONBLOCK and O_CLOEXEC.</summary>
    public static long Open(SystemCall call, OpenFile file, long flags)
    {
        file.IsNonBlocking = (flags & NonBlocking) != 0;
        return !AreValid(flags) ? -ErrorNumber.InvalidArgument
            : call.Process.Descriptors.IsFull ? -ErrorNumber.TooManyOpenFiles
            : call.Process.Descriptors.Add(file, (flags & ClosesOnExec) != 0);
    }

    public static bool AreValid(long flags) => ((int)flags & ~(NonBlocking | ClosesOnExec)) == 0;

    public static long OpenPair(SystemCall call, (UnixSocket First, UnixSocket Second) pair, long target, long flags)
    {
        // A bad address must fail the call before it has any effect.
        _ = call.Thread.Read<long>(target);
        long first = Open(call, pair.First, flags);
        long second = first < 0 ? first : Open(call, pair.Second, flags);
        if (second < 0)
        {
            call.Process.Descriptors.Remove((int)first);
            return second;
        }

        call.Thread.Write(target, first | (second << 32));
        return 0;
    }

    public static long Duplicate(SystemCall call, int lowest, bool closesOnExec)
    {
        DescriptorTable table = call.Process.Descriptors;
        if (FileOf(call) is not { } file)
        {
            return !IsReal((int)call.A) ? -ErrorNumber.BadDescriptor
                : lowest < NativeProcess.FirstDescriptor ? SystemCall.Real : Refuse(call);
        }

        int number = table.FirstFree(lowest);
        if ((uint)lowest >= table.Limit || number >= table.Limit)
        {
            return (uint)lowest >= table.Limit ? -ErrorNumber.InvalidArgument : -ErrorNumber.TooManyOpenFiles;
        }

        file.References++;
        table.Put(number, file, closesOnExec);
        return number;
    }

    private static long Refuse(SystemCall call) =>
        call.Program.Refuse(call, $"the descriptors from {FirstReal} to {NativeProcess.FirstDescriptor - 1} are reserved for libraries");

    private static async ValueTask<long> ReplaceAsync(SystemCall call, bool closesOnExec)
    {
        DescriptorTable table = call.Process.Descriptors;
        (int source, int target, OpenFile? file) = ((int)call.A, (int)call.B, FileOf(call));
        if ((file is null && !IsReal(source)) || (uint)target >= table.Limit)
        {
            return -ErrorNumber.BadDescriptor;
        }

        if (file is null || IsReal(target))
        {
            return file is null && IsReal(target) ? SystemCall.Real : Refuse(call);
        }

        if (source != target)
        {
            // Other threads must never see the number as free.
            file.References++;
            ValueTask<int> closing = table.CloseAsync(target);
            table.Put(target, file, closesOnExec);
            await closing;
        }

        return target;
    }

    private static async ValueTask<long> CloseAsync(SystemCall call)
    {
        OpenFile? file = FileOf(call);
        long result = IsReal((int)call.A) ? SystemCall.Real : -await call.Process.Descriptors.CloseAsync((int)call.A);
        if (file is TcpSocket { IsLingering: true, Linger: { } seconds } socket)
        {
            long deadline = call.Program.Now + new TimeValue(seconds, 0).ToNanoseconds();
            await call.Thread.WaitAsync(() => !socket.IsLingering, "a peer to receive the last bytes", deadline);
        }

        return result;
    }

    private static async ValueTask<long> CloseRangeAsync(SystemCall call)
    {
        const int OnExec = 4;
        (uint first, uint last, int flags) = ((uint)call.A, (uint)call.B, (int)call.C);
        if (first > last || (flags & ~OnExec) != 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        foreach (int number in call.Process.Descriptors.Numbers().Where(number => number >= first && number <= last))
        {
            if (flags == OnExec)
            {
                call.Process.Descriptors.SetClosesOnExec(number, closes: true);
            }
            else
            {
                await call.Process.Descriptors.CloseAsync(number);
            }
        }

        (first, last) = (Math.Max(first, FirstReal), Math.Min(last, NativeProcess.FirstDescriptor - 1));
        return first <= last ? call.Thread.Substitute("close_range", first, last, flags) : 0;
    }

    private static ValueTask<long> ReadAsync(SystemCall call, int descriptor, Buffers target) => FileOf(call) switch
    {
        null => new(IsReal(descriptor) ? SystemCall.Real : -ErrorNumber.BadDescriptor),
        ConsoleStream or UnixSocket { IsWriteEnd: true } or NamedPipeEnd { Reads: false } => new(-ErrorNumber.BadDescriptor),
        _ when !target.IsValid => new(-ErrorNumber.InvalidArgument),
        NamedPipeEnd end => end.ReadAsync(call.Thread, target),
        EventFile file => EventCalls.TransferAsync(call, file, target, writes: false),
        HostedSocket socket when target.Length > 0 => SocketTransfer.ReceiveAsync(call, socket, target, flags: 0),
        HostedSocket or EmptyInput => new(0),
        _ => new(call.Program.Refuse(call)),
    };

    /// <summary>Writes to the descriptor in the first argument, which has no position.</summary>
    public static ValueTask<long> WriteAsync(SystemCall call, Buffers source) => FileOf(call) switch
    {
        null or EmptyInput or UnixSocket { IsPipe: true, IsWriteEnd: false } => new(-ErrorNumber.BadDescriptor),
        NamedPipeEnd { Writes: false } or WatchFile => new(-ErrorNumber.BadDescriptor),
        _ when !source.IsValid => new(-ErrorNumber.InvalidArgument),
        NamedPipeEnd end => end.WriteAsync(call.Thread, source),
        EventFile file => EventCalls.TransferAsync(call, file, source, writes: true),
        UnixSocket { IsPipe: true } when source.Length == 0 => new(0),
        HostedSocket socket => SocketTransfer.SendAsync(call, socket, source, flags: 0, address: []),
        ConsoleStream console => PrintAsync(call, console, source),
        _ => new(call.Program.Refuse(call)),
    };

    private static async ValueTask<long> PrintAsync(SystemCall call, ConsoleStream console, Buffers source)
    {
        (SystemCallFaults faults, Machine machine) = (call.Program.Shared.Faults, call.Program.Machine);
        if (faults.Strikes(machine, SystemCallFault.OutputStall) && WaitResult.Interrupted
            == await call.Thread.WaitAsync(() => !faults.IsActive(machine, SystemCallFault.OutputStall), "the end of OutputStall"))
        {
            return call.Thread.Interrupted(mayRestart: true);
        }

        for (long done = 0; done < source.Length; done += ConsoleBlockBytes)
        {
            console.Write(source.Gather((int)done, ConsoleBlockBytes));
        }

        return source.Length;
    }
}
