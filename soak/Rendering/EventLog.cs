using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Rendering;

/// <summary>
/// Writes the events of a run, buffered unless the output is an interactive terminal. It is called from inside the run, which must not see
/// exceptions, so an output error is stored and reported at the end.
/// </summary>
internal sealed class EventLog : IDisposable
{
    private const int BufferedCharsMax = 1 << 16;
    private const int KeptBytesMax = 128 << 20;
    private const int EventBytes = 128;
    private readonly SortedList<long, TraceRecord> _traffic = [];
    private readonly TextWriter _output;
    private readonly bool _ownsOutput;
    private readonly bool _isWatched;
    private readonly StringWriter _buffer = new();
    private long _keptBytes;

    private EventLog(TextWriter output, bool ownsOutput, bool isWatched)
    {
        _output = output;
        _ownsOutput = ownsOutput;
        _isWatched = isWatched;
        Line(EventLine.Head);
    }

    /// <summary>The output error, or null if there has been none.</summary>
    public string? Problem { get; private set; }

    /// <exception cref="UsageException">The file cannot be written.</exception>
    public static EventLog Open(string? path, Terminal terminal)
    {
        if (path is null)
        {
            return new EventLog(terminal.Unfiltered, ownsOutput: false, isWatched: terminal.IsInteractive);
        }

        try
        {
            return new EventLog(new StreamWriter(path), ownsOutput: true, isWatched: false);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new UsageException($"--output: {path} cannot be written: {exception.Message}");
        }
    }

    public void Add(TraceRecord record)
    {
        Line(EventLine.Format(record));
        if (MessageReader.Needs(record) && _keptBytes < KeptBytesMax)
        {
            _traffic[record.Number] = record;
            _keptBytes += EventBytes + (sizeof(char) * (record.Payload?.Length ?? 0));
        }
    }

    /// <summary>Appends what the sends mean. That is known only after the run, whereas the events must not wait for its end.</summary>
    public void AddMessages(IReadOnlyList<IProtocol> protocols)
    {
        TraceMessage[] messages = [.. MessageReader.Read(_traffic.Values, protocols).Where(message => !message.IsRoutine)];
        if (messages.Length > 0)
        {
            Line(string.Empty);
            Line(_keptBytes < KeptBytesMax ? "Messages:" : $"Messages, as far as they were known at event #{_traffic.Keys[^1]}:");
        }

        foreach (TraceMessage message in messages)
        {
            Line(EventLine.Format(message, _traffic[message.Sent]));
        }

        Flush();
    }

    public void Dispose()
    {
        Flush();
        if (_ownsOutput)
        {
            _output.Dispose();
        }

        _buffer.Dispose();
    }

    private void Line(string line)
    {
        _buffer.WriteLine(line);
        if (_isWatched || _buffer.GetStringBuilder().Length >= BufferedCharsMax)
        {
            Flush();
        }
    }

    private void Flush()
    {
        try
        {
            if (Problem is null)
            {
                _output.Write(_buffer.GetStringBuilder());
                _output.Flush();
            }
        }
        catch (IOException exception)
        {
            Problem = exception.Message;
        }

        _buffer.GetStringBuilder().Clear();
    }
}
