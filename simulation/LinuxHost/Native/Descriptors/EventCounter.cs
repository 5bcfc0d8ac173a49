using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>An eventfd.</summary>
internal sealed class EventCounter(NativeProgram program, ulong count, bool isSemaphore) : EventFile(program)
{
    private const ulong CountMax = ulong.MaxValue - 1;

    private ulong _count = count;

    public override PollEvents Poll(NativeThread thread) => (_count > 0 ? PollEvents.In : 0) | (_count < CountMax ? PollEvents.Out : 0);

    public override long Read(NativeThread thread, Buffers target)
    {
        if (target.Length < sizeof(ulong) || _count == 0)
        {
            return target.Length < sizeof(ulong) ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        ulong taken = isSemaphore ? 1 : _count;
        target.Scatter(BitConverter.GetBytes(taken));
        _count -= taken;
        Raise(SocketEvents.Write);
        return sizeof(ulong);
    }

    public override long Write(Buffers source)
    {
        ulong added = source.Length < sizeof(ulong) ? ulong.MaxValue : BitConverter.ToUInt64(source.Gather(0, sizeof(ulong)));
        if (added > CountMax - _count)
        {
            return added > CountMax ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        _count += added;
        Raise(SocketEvents.Read);
        return sizeof(ulong);
    }
}
