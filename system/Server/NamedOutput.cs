using SimGraph.Runtime.Disk;

namespace SimGraph.Server;

/// <summary>An output that is named if it reaches a size limit. .NET reports EFBIG as an argument out of range, without a path.</summary>
internal sealed class NamedOutput(Stream inner, string name) : Stream
{
    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    public override void Write(byte[] buffer, int offset, int count)
    {
        ValidateBufferArguments(buffer, offset, count);
        Call(() => inner.Write(buffer, offset, count));
    }

    public override void Flush() => Call(inner.Flush);

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        Call(inner.Dispose);
    }

    private void Call(Action write)
    {
        try
        {
            write();
        }
        catch (ArgumentOutOfRangeException exception)
        {
            throw new DiskException(
                DiskError.Full, name, "the file has reached the size limit of the process or the file system", exception);
        }
    }
}
