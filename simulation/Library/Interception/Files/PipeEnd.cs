using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Interception.Sockets;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>One end of an anonymous pipe that is used as a file. As on Linux, a call that has begun cannot be cancelled.</summary>
internal sealed class PipeEnd(UnixSocket end, SocketDescriptor descriptor)
{
    private const string Name = "pipe";

    public NodeStatus Status => new(NodeStatus.Pipe | 0b110_000_000, descriptor.Number, Length: 0);

    public static OpenedFile Open(UnixSocket end, bool isAsync)
    {
        var file = new HostedFile(Name, file: null, inode: null);
        file.SetAccess(end.IsWriteEnd ? OpenFlags.WriteOnly : 0);
        return new(InterceptedRun.Current.Process.Program, file, Name)
        {
            Pipe = new(end, new SocketDescriptor(end)),
            Options = isAsync ? FileOptions.Asynchronous : FileOptions.None,
        };
    }

    public FileOperation Read(Memory<byte> target) => end.IsWriteEnd ? FileOperation.Ends(ErrorNumber.BadDescriptor)
        : target.IsEmpty ? default
        : Repeat(() => end.Receive(target.Span, peeks: false, out int count) is var error and not 0 ? -error : count);

    public FileOperation Write(ReadOnlyMemory<byte> bytes)
    {
        int sent = 0;
        return !end.IsWriteEnd ? FileOperation.Ends(ErrorNumber.BadDescriptor) : Repeat(() =>
            end.Send(bytes.Span, ref sent) is var error and not 0 ? -error : sent < bytes.Length ? -ErrorNumber.BrokenPipe : sent);
    }

    public void Close() => descriptor.Close(resets: false);

    private FileOperation Repeat(Func<long> attempt) => attempt() is var first and not -ErrorNumber.TryAgain ? new(first, Work: null)
        : FileOperation.Waits(async () =>
        {
            long result;
            while ((result = attempt()) == -ErrorNumber.TryAgain)
            {
                var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                void Wake(SocketEvents events) => changed.TrySetResult();
                end.Changed += Wake;
                await changed.Task;
                end.Changed -= Wake;
            }

            return result;
        });
}
