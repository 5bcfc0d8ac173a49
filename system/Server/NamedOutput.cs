using Microsoft.Win32.SafeHandles;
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

    /// <summary>Opens standard output. The stream of the console ignores that the reader of a pipe or a socket has gone.</summary>
    public static NamedOutput OpenStandard(nint descriptor = 1) =>
        new(TryOpenPipe(descriptor) ?? Console.OpenStandardOutput(), "standard output");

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

    // A FileStream keeps its own position in a file, so a later writer to the same descriptor would overwrite the output.
    private static FileStream? TryOpenPipe(nint descriptor)
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }

        var stream = new FileStream(new SafeFileHandle(descriptor, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        if (!stream.CanSeek)
        {
            return stream;
        }

        stream.Dispose();
        return null;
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
        catch (IOException exception) when (inner is FileStream { CanWrite: true, CanSeek: false })
        {
            throw new DiskException(DiskError.InputOutput, name, $"the output is incomplete: {exception.Message}", exception);
        }
    }
}
