using System.Buffers;
using System.Text;
using System.Text.Unicode;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Files;

/// <summary>Standard output or standard error of a hosted program. Line-buffered, because a line may take several writes.</summary>
internal sealed class ConsoleStream(Machine machine, IProgramOutput output, bool isError) : OpenFile
{
    private const int PendingBytesMax = 1 << 20;

    private readonly ArrayBufferWriter<byte> _pending = new();
    private readonly ConsoleLogEntry _entry = new(machine);

    public void Write(ReadOnlySpan<byte> text)
    {
        output.OnBytes(isError, text);
        int end = text.LastIndexOf((byte)'\n');
        if (end >= 0)
        {
            _pending.Write(text[..end].TrimEnd((byte)'\r'));
            Emit(endsEntry: end == text.Length - 1);
        }

        _pending.Write(text[(end + 1)..]);
        if (_pending.WrittenCount >= PendingBytesMax)
        {
            Emit();
        }
    }

    public void WriteLine(string text) => Write(Encoding.UTF8.GetBytes(text + '\n'));

    /// <summary>Prints an unfinished line.</summary>
    public void Flush()
    {
        if (_pending.WrittenCount > 0)
        {
            Emit();
        }
    }

    // A byte that is not UTF-8 appears as \xE9. With a replacement character, different values in a history would become equal.
    private static string Decode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder();
        char[] block = new char[bytes.Length];
        while (true)
        {
            Utf8.ToUtf16(bytes, block, out int read, out int written, replaceInvalidSequences: false);
            text.Append(block, 0, written);
            if (read == bytes.Length)
            {
                return text.ToString();
            }

            text.Append(@"\x").Append(Convert.ToHexString(bytes.Slice(read, 1)));
            bytes = bytes[(read + 1)..];
        }
    }

    // The console logger writes a long entry in blocks, which rarely end with a line.
    private void Emit(bool endsEntry = true)
    {
        string text = Decode(_pending.WrittenSpan);
        _pending.ResetWrittenCount();
        foreach (string line in text.Split('\n'))
        {
            Trace(line);
        }

        if (endsEntry)
        {
            _entry.End();
        }

        output.Write(machine.World.Now, machine.Name, isError, text);
    }

    // Stack traces depend on what the JIT compiler has inlined so far, so they are not part of the hash.
    private void Trace(string line)
    {
        TraceRecorder trace = machine.World.Trace;
        int frames = line.IndexOf("   at ", StringComparison.Ordinal);
        string stable = frames < 0 ? line : line[..frames].TrimEnd();
        bool isHashed = frames < 0 || stable.Length > 0;
        string? shown = trace.IsRecording ? ConsoleLogEntry.WithoutColors(line) : null;
        bool isOfEntry = shown is not null && _entry.TryAdd(shown);
        if (isHashed && isOfEntry)
        {
            trace.EmitUnlisted(TraceKind.Output, machine, (long)StableHash.Of(PrintedPaths.Omit(stable)));
        }
        else if (isHashed)
        {
            trace.Emit(TraceKind.Output, machine, (long)StableHash.Of(PrintedPaths.Omit(stable)), 0, shown);
        }
        else if (shown is not null && !isOfEntry)
        {
            trace.Note(machine, "stack", shown.TrimStart());
        }
    }
}
