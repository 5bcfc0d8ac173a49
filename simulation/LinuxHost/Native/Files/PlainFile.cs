using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>An open file that is not on the simulated disk. Its calls take no time and have no faults.</summary>
internal abstract class PlainFile(string place) : SeekableFile
{
    public string Place => place;

    public abstract NodeStatus Status { get; }

    public override long Length => Status.Length;

    public override object Identity => place;

    /// <summary>Returns a count, or a negated errno.</summary>
    public abstract int Read(long offset, Span<byte> buffer);

    /// <summary>Returns a count, or a negated errno.</summary>
    public virtual int Write(long offset, ReadOnlySpan<byte> bytes) => -ErrorNumber.BadDescriptor;
}
