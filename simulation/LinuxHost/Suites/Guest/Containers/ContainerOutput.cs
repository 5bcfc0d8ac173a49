using System.Buffers.Binary;
using System.Text;
using SimGraph.Hosting.Model.Images;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>The latest output of a container, or of a command in it.</summary>
/// <param name="host">The machine whose clock dates the output.</param>
/// <param name="hasTerminal">Whether both streams are sent as one, without frames.</param>
internal sealed class ContainerOutput(Machine host, bool hasTerminal) : IProgramOutput
{
    private const int BytesMax = 16 << 20;
    private const int FrameHeaderBytes = 8;

    private readonly Queue<Part> _parts = [];
    private readonly bool[] _isInLine = new bool[2];
    private TaskCompletionSource _changed = new();
    private long _bytes;
    private int _ends;

    /// <summary>Also receives the lines.</summary>
    public IProgramOutput? Next { get; set; }

    /// <summary>The number of parts so far. A part is a line, or the piece of it that one call has written.</summary>
    public long Count { get; private set; }

    public void Write(TimeSpan time, string machine, bool isError, string text) => Next?.Write(time, machine, isError, text);

    public void OnBytes(bool isError, ReadOnlySpan<byte> bytes)
    {
        ref bool isInLine = ref _isInLine[isError ? 1 : 0];
        while (!bytes.IsEmpty)
        {
            int end = bytes.IndexOf((byte)'\n'), length = end < 0 ? bytes.Length : end + 1;
            _parts.Enqueue(new Part(Count++, host.Clock.WallTime, isError && !hasTerminal, !isInLine, bytes[..length].ToArray()));
            (_bytes, isInLine) = (_bytes + length, end < 0);
            bytes = bytes[length..];
        }

        while (_bytes > BytesMax)
        {
            _bytes -= _parts.Dequeue().Bytes.Length;
        }

        Notify();
    }

    /// <summary>Ends the streams that follow the output, because the process has ended.</summary>
    public void End()
    {
        _ends++;
        Notify();
    }

    /// <summary>Answers a call with the selected parts, and if it follows, with further ones until <see cref="End"/>.</summary>
    public async Task SendAsync(EngineCall call, Func<Part, bool> selects, bool follows)
    {
        int ends = _ends;
        await call.BeginStreamAsync(hasTerminal);
        for (long sent = 0; sent < Count || (follows && ends == _ends);)
        {
            if (sent == Count)
            {
                await _changed.Task;
            }

            Part[] parts = [.. _parts.Where(part => part.Number >= sent && selects(part))];
            sent = Count;
            if (parts is not [])
            {
                await call.WriteAsync([.. parts.SelectMany(part => FrameOf(part, call.Flag("timestamps")))]);
            }
        }

        await call.WriteAsync([]);
    }

    private byte[] FrameOf(Part part, bool isDated)
    {
        byte[] time = isDated && part.BeginsLine ? Encoding.ASCII.GetBytes($"{EngineJson.TimeOf(part.At)} ") : [];
        byte[] header = new byte[FrameHeaderBytes];
        header[0] = (byte)(part.IsError ? 2 : 1);
        BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(^sizeof(int)), time.Length + part.Bytes.Length);
        return [.. hasTerminal ? [] : header, .. time, .. part.Bytes];
    }

    private void Notify()
    {
        (TaskCompletionSource changed, _changed) = (_changed, new TaskCompletionSource());
        changed.SetResult();
    }

    internal sealed record Part(long Number, DateTimeOffset At, bool IsError, bool BeginsLine, byte[] Bytes);
}
