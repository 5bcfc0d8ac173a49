using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native;

/// <summary>A thread of a native program, as the handlers of its calls see it.</summary>
internal sealed partial class NativeThread(NativeProcess process, int id, Tracee tracee)
{
    private const int TextBytesMax = 128 << 10;

    private TaskCompletionSource? _wake;
    private Func<bool>? _until;
    private bool _isInterruptible;
    private ulong? _waitMask;
    private NativeTimer? _timeout;
    private bool _hasExited;
    private bool _knowsOfEnd;

    public NativeProcess Process => process;

    /// <summary>The simulated thread id.</summary>
    public int Id { get; set; } = id;

    public Tracee Tracee => tracee;

    public bool IsAlive => !_hasExited && process.IsAlive;

    /// <summary>The signals that were sent to this thread, and not to its process.</summary>
    public SignalQueue OwnSignals { get; } = new();

    /// <summary>The pending signals of the thread and its process.</summary>
    public ulong PendingSignals => OwnSignals.Set | process.Signals.Pending.Set;

    public ulong BlockedSignals => (_waitMask ?? tracee.Mask) & ~Signals.Unblockable;

    /// <summary>The address of the word that <c>pthread_join</c> waits for, or 0.</summary>
    public long ClearsOnExit { get; set; }

    /// <summary>The name that <c>prctl</c> has set.</summary>
    public string? Name { get; set; }

    /// <summary>What the thread is blocked for; null if it is not.</summary>
    public string? WaitsFor { get; private set; }

    public TimeSpan WaitingSince { get; private set; }

    /// <summary>Whether the thread is blocked, but could continue.</summary>
    public bool CanWake => _wake is not null && Outcome() is not null;

    private NativeProgram Program => process.Program;

    private ulong DeliverableSignals => (PendingSignals & ~process.Signals.Ignored) is not 0 and var set ? set & ~BlockedSignals : 0;

    /// <exception cref="BadAddressException">The memory cannot be read.</exception>
    public void Read(long address, Span<byte> bytes)
    {
        if (!tracee.TryRead(address, bytes))
        {
            throw new BadAddressException();
        }
    }

    public byte[] Read(long address, int count)
    {
        byte[] bytes = count >= 0 ? GC.AllocateUninitializedArray<byte>(count) : throw new BadAddressException();
        Read(address, bytes);
        return bytes;
    }

    public T Read<T>(long address)
        where T : unmanaged
    {
        T value = default;
        Read(address, MemoryMarshal.AsBytes(new Span<T>(ref value)));
        return value;
    }

    public string ReadText(long address)
    {
        // An aligned part never crosses the end of a page.
        Span<byte> buffer = stackalloc byte[512];
        for (int length = 0; length < TextBytesMax;)
        {
            Span<byte> part = buffer[(int)((address + length) & (buffer.Length - 1))..];
            Read(address + length, part);
            if (part.IndexOf((byte)0) is >= 0 and int end)
            {
                return Encoding.UTF8.GetString(length == 0 ? part[..end] : Read(address, length + end));
            }

            length += part.Length;
        }

        throw new BadAddressException();
    }

    /// <summary>The bytes become part of the run's hash.</summary>
    /// <exception cref="BadAddressException">The memory cannot be written.</exception>
    public void Write(long address, ReadOnlySpan<byte> bytes)
    {
        if (!tracee.TryWrite(address, bytes))
        {
            throw new BadAddressException();
        }

        Program.Machine.World.Scheduler.Fold(XxHash3.HashToUInt64(bytes));
    }

    public void Write<T>(long address, T value)
        where T : unmanaged => Write(address, MemoryMarshal.AsBytes(new ReadOnlySpan<T>(in value)));

    /// <summary>Writes a structure of 64-bit fields, unless the address is null. Returns 0, the result of most such calls.</summary>
    public long WriteOptional(long address, params ReadOnlySpan<long> fields)
    {
        if (address != 0)
        {
            Write(address, MemoryMarshal.AsBytes(fields));
        }

        return 0;
    }

    /// <summary>Returns the address of a copy of the text, as an argument for a real call. It is valid until the thread blocks.</summary>
    public long Stage(string text) => Program.Tracer.Pages.Stage(text);

    /// <summary>Blocks the thread.</summary>
    /// <param name="until">Evaluated at each <see cref="NativeProgram.CheckWaits"/>. Null never holds.</param>
    /// <param name="what">A description of the condition, for reports.</param>
    /// <param name="deadline">A time of <see cref="NativeProgram.Now"/>.</param>
    /// <param name="isInterruptible">Whether a signal with a handler ends the wait. The end of the thread always does.</param>
    /// <param name="signalMask">The blocked signals during the wait, and during the handler that interrupts it.</param>
    public async ValueTask<WaitResult> WaitAsync(
        Func<bool>? until, string what, long deadline = NativeProgram.Never, bool isInterruptible = true, ulong? signalMask = null)
    {
        // A handler that waits again would never return.
        if (_knowsOfEnd)
        {
            throw new BadAddressException();
        }

        (_until, _isInterruptible, _waitMask) = (until, isInterruptible, signalMask);
        (WaitsFor, WaitingSince) = (what, Program.Machine.World.Now);
        WaitResult? result;
        while ((result = Outcome()) is null && Program.Now < deadline)
        {
            _wake = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Program.Waiting.Add(this);
            (_timeout ??= new NativeTimer(Program, Wake)).Set(deadline);
            await _wake.Task;
        }

        (_until, WaitsFor, _knowsOfEnd) = (null, null, !IsAlive);
        _waitMask = result == WaitResult.Interrupted ? signalMask : null;
        return result ?? WaitResult.TimedOut;
    }

    /// <summary>Lets a blocked thread check its condition again.</summary>
    public void Wake()
    {
        if (_wake is { } wake)
        {
            _wake = null;
            _timeout!.Set(NativeProgram.Never);
            Program.Waiting.Remove(this);
            wake.SetResult();
        }
    }

    /// <summary>Returns the result of a call whose wait was interrupted.</summary>
    public long Interrupted(bool mayRestart) =>
        mayRestart && IsAlive && (DeliverableSignals is var set && (set == 0 || process.Signals.ActionOf(Signals.First(set)).Restarts))
            ? SystemCall.Restart : -ProcessErrors.Interrupted;

    public void Signal(int signal) => process.Signals.Send(new SignalInfo(signal, Sender: process.Id), this);

    public bool TryTakeSignal(ulong mask, out SignalInfo info) =>
        OwnSignals.TryTake(mask, out info) || process.Signals.Pending.TryTake(mask, out info);

    /// <summary>Makes a real call in place of the trapped one.</summary>
    public long Substitute(string call, params ReadOnlySpan<long> arguments) => Inject(call, arguments);

    /// <summary>Makes a real call in the thread.</summary>
    public long Inject(string call, params ReadOnlySpan<long> arguments) => Inject(CallNames.NumberOf(call), [.. arguments]);

    /// <summary>Ends the thread, while other threads of its process continue.</summary>
    public void Exit()
    {
        if (ClearsOnExit != 0 && tracee.TryWrite(ClearsOnExit, new byte[sizeof(int)]))
        {
            Futexes.Of(Program).Wake(process, ClearsOnExit, int.MaxValue);
        }

        _hasExited = true;
        if (tracee != process.Leader)
        {
            Program.Tracer.Run(tracee.Exit);
        }

        Wake();
    }

    private long Inject(long number, long[] arguments) =>
        IsAlive ? Program.Tracer.Run(() => tracee.Call(number, arguments)) : throw new BadAddressException();

    private WaitResult? Outcome() => !IsAlive ? WaitResult.Interrupted
        : _until?.Invoke() == true ? WaitResult.Ready
        : _isInterruptible && DeliverableSignals != 0 ? WaitResult.Interrupted : null;
}
