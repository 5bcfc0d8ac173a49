using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>An open <see cref="NamedPipe"/>.</summary>
internal sealed class NamedPipeEnd(NativeProgram program, NamedPipe pipe, int accessMode) : EventFile(program)
{
    // A reader sees a hang-up only after it has had a writer.
    private readonly long _missedWriters = pipe.HasWriter ? 0 : pipe.WritersEver;

    public NamedPipe Pipe => pipe;

    public int AccessMode => accessMode;

    public bool Reads => accessMode != OpenFlags.WriteOnly;

    public bool Writes => accessMode != 0;

    public override PollEvents Poll(NativeThread thread) =>
        (Reads && pipe.Bytes.Length > 0 ? PollEvents.In : 0) | (Writes && pipe.Room >= UnixSocket.AtomicBytes ? PollEvents.Out : 0)
        | (!pipe.HasWriter && pipe.WritersEver > _missedWriters ? PollEvents.HangUp : 0) | (pipe.HasReader ? 0 : PollEvents.Error);

    public async ValueTask<long> ReadAsync(NativeThread thread, Buffers target)
    {
        Func<bool> canRead = () => pipe.Bytes.Length > 0 || !pipe.HasWriter || target.Length == 0;
        if (await WaitAsync(thread, canRead, "a peer to write") is not 0 and long error)
        {
            return error;
        }

        byte[] bytes = new byte[Math.Min(target.Length, pipe.Bytes.Length)];
        pipe.Bytes.Take(bytes);
        pipe.Raise(SocketEvents.Write);
        return target.Scatter(bytes);
    }

    public async ValueTask<long> WriteAsync(NativeThread thread, Buffers source)
    {
        int needed = source.Length <= UnixSocket.AtomicBytes ? source.Length : 1;
        for (int done = 0; done < source.Length;)
        {
            long error = await WaitAsync(thread, () => pipe.Room >= needed || !pipe.HasReader, "a peer to read");
            if (error == 0 && !pipe.HasReader)
            {
                thread.Signal(Signals.BrokenPipe);
                error = -ErrorNumber.BrokenPipe;
            }

            if (error != 0)
            {
                return done > 0 ? done : error;
            }

            byte[] bytes = source.Gather(done, pipe.Room);
            done += bytes.Length;
            pipe.Bytes.Add(bytes);
            pipe.Raise(SocketEvents.Read);
        }

        return source.Length;
    }

    public override ValueTask<int> CloseAsync()
    {
        pipe.Remove(this);
        return default;
    }

    // Returns 0 when the condition holds, and otherwise the result of the call.
    private async ValueTask<long> WaitAsync(NativeThread thread, Func<bool> condition, string what)
    {
        if (IsNonBlocking)
        {
            return condition() ? 0 : -ErrorNumber.TryAgain;
        }

        return await thread.WaitAsync(condition, what) == WaitResult.Ready ? 0 : thread.Interrupted(mayRestart: true);
    }
}
