// The trace consists of typed events with virtual time, machine, task and cause. The rolling hash is always on, and covers kinds, machines
// and numbers. Text is produced only if there is a listener, because formatting costs more than the run itself.
//
// The hash of a run verifies that a repetition is identical. It covers the kinds, machines, times and numbers of the events, but not
// their text, the mark `lost`, or the kinds `note`, `span`, `role` and `encrypt`.

using System.Text;
using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Trace;

/// <summary>Folds the events of a run into its hash, and passes them to the listener if there is one.</summary>
public sealed class TraceRecorder
{
    internal const long CheckpointMask = 1023;
    private const int CheckpointsMax = 4096;
    private readonly World _world;
    private readonly Action<TraceRecord>? _listener;
    private readonly List<HashCheckpoint> _checkpoints = [];
    private long _checkpointInterval = CheckpointMask + 1;
    private long _number;

    internal TraceRecorder(World world, Action<TraceRecord>? listener)
    {
        _world = world;
        _listener = listener;
        Stacks = listener is not null && world.Options.CaptureStacks ? new StackCapture().Capture : null;
    }

    /// <summary>True when events are handed to a listener, so that text is worth formatting.</summary>
    public bool IsRecording => _listener is not null;

    /// <summary>Lets a scenario wait for events and probes.</summary>
    internal EventTriggers Triggers { get; } = new();

    /// <summary>Hashes at regular steps; the interval doubles when there are too many.</summary>
    public IReadOnlyList<HashCheckpoint> Checkpoints => _checkpoints;

    /// <summary>The number of the latest event.</summary>
    internal long LastNumber => _number;

    /// <summary>They are hidden in the events and in the violation. For hosted programs the driver does that.</summary>
    internal LocalSecrets? Secrets => _world.Options.HostsPrograms ? null : field ??= new();

    internal ITraceObserver? Observer { get; set; }

    /// <summary>Captures the frames of the tested code on the current thread; null if events carry no stacks.</summary>
    internal Func<string?>? Stacks { get; set; }

    /// <summary>Records an event. Format <paramref name="text"/> only if <see cref="IsRecording"/>.</summary>
    public void Emit(TraceKind kind, Machine? machine, long first = 0, long second = 0, string? text = null) =>
        Emit(kind, machine, first, second, text, payload: null);

    /// <summary>Adds free text, which is not part of the hash. Call it only if <see cref="IsRecording"/>.</summary>
    public void Note(Machine? machine, string topic, string text) => Publish(TraceKind.Note, machine, 0, 0, $"{topic}: {text}");

    /// <summary>Adds a log line as a note. Warnings and errors are rare, so they get a stack at any step.</summary>
    internal void Log(Machine machine, LogLevel level, string category, string text) => Publish(
        TraceKind.Note, machine, 0, 0, $"{category}: {text}", stack: level >= LogLevel.Warning ? Stacks?.Invoke() : null, level: level);

    /// <summary>Records a send, with its bytes if there is a listener.</summary>
    internal void EmitSend(Machine machine, long connection, bool isFromServer, ReadOnlySpan<byte> bytes, bool isPrivate)
    {
        string? payload = IsRecording ? Encoding.Latin1.GetString(isPrivate ? [] : bytes) : null;
        Emit(TraceKind.Send, machine, connection, bytes.Length, null, payload, isFromServer);
    }

    /// <summary>Records bytes that a program has written, but that a broken connection discards. It is not part of the hash.</summary>
    internal void AnnotateLostSend(Machine machine, long connection, bool isFromServer, ReadOnlySpan<byte> bytes)
    {
        if (IsRecording && !bytes.IsEmpty)
        {
            Publish(TraceKind.Send, machine, connection, bytes.Length, "lost", Encoding.Latin1.GetString(bytes), isFromServer);
        }
    }

    /// <summary>Records the end of a call that began earlier, with the <see cref="StackOfCaller"/> of that moment.</summary>
    internal void EmitEnd(TraceKind kind, Machine machine, long first, long second, string? text, string? stack) =>
        Emit(kind, machine, first, second, text, payload: null, stack: stack);

    /// <summary>Records an event without passing it to the listener, because the caller presents it with <see cref="Annotate"/>.</summary>
    internal void EmitUnlisted(TraceKind kind, Machine machine, long first) =>
        Emit(kind, machine, first, 0, null, payload: null, isListed: false);

    /// <summary>Adds an event that is not part of the hash. Call it only if <see cref="IsRecording"/>.</summary>
    internal void Annotate(
        TraceKind kind, Machine? machine, long first, string? text, ReadOnlySpan<byte> bytes = default, string? stack = null) =>
        Publish(kind, machine, first, bytes.Length, text, bytes.IsEmpty ? null : Encoding.Latin1.GetString(bytes), stack: stack);

    /// <summary>Returns the frames of the tested code for which the current task works, if events carry stacks.</summary>
    internal string? StackOfCaller() =>
        Stacks is null || _world.Scheduler.Steps < _world.Options.StacksFromStep ? null : _world.Scheduler.Current?.Origin ?? Stacks();

    internal void AddCheckpoint(long step, ulong hash)
    {
        if (step % _checkpointInterval != 0)
        {
            return;
        }

        _checkpoints.Add(new HashCheckpoint(step, hash));
        if (_checkpoints.Count >= CheckpointsMax)
        {
            _checkpointInterval *= 2;
            _checkpoints.RemoveAll(checkpoint => checkpoint.Step % _checkpointInterval != 0);
        }
    }

    private void Emit(
        TraceKind kind, Machine? machine, long first, long second, string? text, string? payload, bool isFromServer = false,
        string? stack = null, bool isListed = true)
    {
        Scheduler scheduler = _world.Scheduler;
        scheduler.Fold(((ulong)kind << 48) ^ ((ulong)(uint)(machine?.Index ?? 0) << 40) ^ (ulong)scheduler.NowTicks);
        scheduler.Fold((ulong)first ^ ((ulong)second << 32));
        if (isListed)
        {
            Publish(kind, machine, first, second, text, payload, isFromServer, stack);
        }

        Observer?.OnEvent(kind, machine, first, second);
        if (Triggers.IsArmed && machine is not null)
        {
            Triggers.Observe(machine, kind);
        }
    }

    private void Publish(
        TraceKind kind, Machine? machine, long first, long second, string? text, string? payload = null, bool isFromServer = false,
        string? stack = null, LogLevel? level = null)
    {
        if (Stacks is not null && kind is TraceKind.Connect or TraceKind.Send or TraceKind.File or TraceKind.Output or TraceKind.Span)
        {
            // A file event follows an await, so the real stack no longer has the caller.
            stack ??= kind == TraceKind.File ? _world.Scheduler.Current?.Origin : StackOfCaller();
        }

        Scheduler scheduler = _world.Scheduler;
        long number = ++_number;
        if (_listener is not null && !_world.IsUnwinding)
        {
            var happened = new TraceRecord(
                number, scheduler.CurrentCause, _world.Now, scheduler.Steps, machine?.Name ?? "world", scheduler.Current?.Path, kind, first,
                second, text) { Payload = payload, IsFromServer = isFromServer, Stack = stack, Level = level };

            // The listener is outside the run, and may write a real file.
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            _listener(Secrets?.Values.Hide(happened) ?? happened);
        }

        scheduler.CurrentCause = number;
    }
}
