using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>A descriptor that exists to be waited for. Reads and writes return their count or a negated errno, and never block.</summary>
internal abstract class EventFile(NativeProgram program) : OpenFile
{
    protected NativeProgram Program => program;

    /// <summary>The readiness that this thread sees.</summary>
    public abstract PollEvents Poll(NativeThread thread);

    public virtual long Read(NativeThread thread, Buffers target) => -ErrorNumber.InvalidArgument;

    public virtual long Write(Buffers source) => -ErrorNumber.InvalidArgument;

    protected void Raise(SocketEvents events)
    {
        Notify(events);
        program.CheckWaits();
    }
}
