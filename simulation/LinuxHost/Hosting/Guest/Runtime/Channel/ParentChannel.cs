using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Hosting.Model.Channel.ChannelMarks;

namespace SimGraph.Hosting.Guest.Runtime.Channel;

/// <summary>
/// The child's end of the standard input and output pipes; <see cref="Driver.Launching.RunProcess"/> is the parent's end.
/// Uses the C library, because framework calls would be simulated.
/// </summary>
internal sealed unsafe partial class ParentChannel : IProgramOutput, IChoiceSource
{
    private const int BlockLength = 1 << 14;

    private readonly StringBuilder _unsent = new();
    private readonly byte[] _received = new byte[BlockLength];
    private readonly HashSet<string> _settingsFiles = [];
    private bool _buffersOutput;
    private bool _hasHistory;
    private long _stackAtEvent;
    private volatile bool _isWaiting;
    private int _loads;

    /// <summary>Whether a read or a write is in progress, which lasts as long as the parent likes.</summary>
    public bool IsWaiting => _isWaiting;

    public bool IsLoading => Volatile.Read(ref _loads) > 0;

    /// <summary>The real paths of the files of settings that the current run has read or looked for.</summary>
    public IEnumerable<string> SettingsFiles => _settingsFiles;

    /// <summary>Reports a step that does not end. Any thread may call it. The parent uses the last such report.</summary>
    public static void SendStuck(Violation violation) => WriteAll($"{Mark}{Stuck}{RecordCodec.Encode(violation)}{Mark}\n");

    /// <summary>Reports the beginning or the end of loading an assembly.</summary>
    public void SendLoad(bool begins)
    {
        Interlocked.Add(ref _loads, begins ? 1 : -1);

        // A thread of the runtime could write in the middle of another message.
        if (ThreadControl.Self is not null)
        {
            byte* line = stackalloc byte[] { (byte)Mark, (byte)(begins ? Loading : Loaded), (byte)Mark, (byte)'\n' };
            Write(1, line, count: 4);
        }
    }

    /// <summary>Waits while the parent has an assembly rewritten. False on a thread of the runtime, which must not use the pipes.</summary>
    public bool TryRewrite(string job)
    {
        if (ThreadControl.Self is null)
        {
            return false;
        }

        Send(Rewrite, job);
        return ReadLine() is not null;
    }

    /// <summary>Returns null when the parent has no more requests.</summary>
    public HostedRequest? ReadRequest()
    {
        HostedRequest? request = ReadLine() is { } line ? RecordCodec.Decode<HostedRequest>(line) : null;

        // Buffering loses the last lines of a killed run. That is acceptable for a warm run, which is then repeated anyway.
        _buffersOutput = request is { IsWarm: true };
        _hasHistory = request is not null && request.Plan.EffectiveHistoryModel() is not null;
        _stackAtEvent = request?.StackAtEvent ?? 0;
        _settingsFiles.Clear();
        return request;
    }

    /// <summary>Reports a file of settings before a program can print what it has read there, so that the parent hides that.</summary>
    public void SendUsedPath(string path)
    {
        if (SettingsPaths.MayHaveSettings(path) && !path.AsSpan().ContainsAny('\r', '\n') && _settingsFiles.Add(path))
        {
            Send(UsesSettings, path);
        }
    }

    public void Write(TimeSpan time, string machine, bool isError, string text)
    {
        string seconds = time.TotalSeconds.ToString("0.0000", CultureInfo.InvariantCulture).PadLeft(9);
        foreach (string line in text.Split('\n'))
        {
            // The parent parses the line: here, that would load assemblies on the thread of a program.
            if (_hasHistory && !isError && line.AsSpan().ContainsAny('{', '"'))
            {
                string? boot = Caller.Process?.Machine.Process!.Number.ToString(CultureInfo.InvariantCulture);
                _unsent.Append(MayBeEvent).Append(boot).Append(MayBeEvent);
            }

            _unsent.Append(seconds).Append(' ').Append(machine).Append(OutputLine.Separator);
            _unsent.Append(line.Replace(Mark, '\uFFFD')).Append('\n');
        }

        if (!_buffersOutput || _unsent.Length >= BlockLength)
        {
            Flush();
        }
    }

    public void SendEvent(TraceRecord happened)
    {
        if (happened.Number == _stackAtEvent)
        {
            happened = happened with { Text = Caller.Process is null ? null : Caller.Unsimulated(StackText.OfEvent) };
        }

        Send(Event, RecordCodec.Encode(happened));
    }

    public void SendResult(RunResult result, bool isLast) => Send(isLast ? LastResult : Result, RecordCodec.Encode(result));

    /// <summary>Lets the parent name what the workload was doing if this process dies or is stuck.</summary>
    public void SendProgress(string activity) => Send(Progress, activity);

    /// <summary>Precedes the result of the run.</summary>
    public void SendWorkload(IWorkloadResult result) => Send(Workload, RecordCodec.Encode(new WorkloadMessage(result)));

    /// <summary>Waits while the parent creates the data folder of a container.</summary>
    public PreparedContainer Prepare(ContainerRequest container)
    {
        Send(Container, RecordCodec.Encode(container));
        return RecordCodec.Decode<PreparedContainer>(ReadLine() ?? throw new EndOfStreamException("the parent process has ended"));
    }

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        Send(Choice, string.Create(CultureInfo.InvariantCulture, $"{machine} {ordinal} {bound} {site.Name}"));
        return uint.Parse(ReadLine() ?? throw new EndOfStreamException("the parent process has ended"), CultureInfo.InvariantCulture);
    }

    private void Send(char kind, string content)
    {
        _unsent.Append(Mark).Append(kind).Append(content).Append(Mark).Append('\n');
        if (kind is not (Event or Workload) || _unsent.Length >= BlockLength)
        {
            Flush();
        }
    }

    private void Flush()
    {
        _isWaiting = true;
        WriteAll(_unsent.ToString());
        _isWaiting = false;
        _unsent.Clear();
    }

    private static void WriteAll(string text)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        fixed (byte* first = bytes)
        {
            nint written = 0;
            while (written < bytes.Length && Write(1, first + written, bytes.Length - written) is > 0 and var count)
            {
                written += count;
            }
        }
    }

    // The parent sends one line and then waits, so a read never goes beyond the end of a line.
    private string? ReadLine()
    {
        string line = string.Empty;
        fixed (byte* first = _received)
        {
            while (!line.EndsWith('\n'))
            {
                _isWaiting = true;
                int count = (int)Read(0, first, _received.Length);
                _isWaiting = false;
                if (count <= 0)
                {
                    return null;
                }

                line += Encoding.UTF8.GetString(first, count);
            }
        }

        return line[..^1];
    }

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(int descriptor, byte* bytes, nint count);

    [LibraryImport("libc", EntryPoint = "read")]
    private static partial nint Read(int descriptor, byte* bytes, nint count);
}
