// The simulator keeps the pending signals itself. A real signal is only a doorbell: the real kernel holds it back while the thread blocks
// it, and then stops the thread, at an instruction that does not depend on real time. The simulator decides what is delivered there.

using System.Globalization;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>
/// A real thread under ptrace. It is stopped whenever the simulator runs. Any thread may access its memory and its mask; the other
/// members run on the tracer's thread.
/// </summary>
internal sealed unsafe partial class Tracee(Tracer tracer, int id, int processId)
{
    /// <summary>The stop at a trapped call. The stops up to 64 are signals.</summary>
    public const int CallStop = Trap | (7 << 8);

    private const int Trap = 5;
    private const int ExecStop = Trap | (4 << 8);
    private const int CallBoundary = Trap | 0x80;
    private const int Ended = -1;

    private const int PeekText = 1;
    private const int PokeText = 4;
    private const int Continue = 7;
    private const int GetRegisters = 12;
    private const int SetRegisters = 13;
    private const int ContinueToCall = 24;
    private const int GetSignalInfo = 0x4202;
    private const int SetSignalInfo = 0x4203;
    private const int Seize = 0x4206;
    private const int Interrupt = 0x4207;
    private const int GetSignalMask = 0x420A;

    private Registers _registers;
    private bool _hasChangedRegisters;
    private long _callInstruction = SharedPages.Address + ClockLibrary.CodeStart;
    private int _signalToDeliver;
    private ulong? _mask;
    private int _endStatus;

    public int Id { get; private set; } = id;

    public int ProcessId => processId;

    public bool IsAlive { get; private set; } = true;

    /// <summary>Whether the thread is stopped at a trapped call that the real kernel can still execute.</summary>
    public bool IsAtCall { get; private set; }

    /// <summary>The signals for which a real signal must be sent before the thread continues.</summary>
    public ulong Doorbells { get; set; }

    public ref readonly Registers Registers => ref _registers;

    /// <summary>The blocked signals.</summary>
    public ulong Mask => _mask ??= tracer.Run(() =>
    {
        ulong mask = 0;
        _ = Request(GetSignalMask, sizeof(ulong), (long)&mask);
        return mask;
    });

    public ref Registers ChangeRegisters()
    {
        _hasChangedRegisters = true;
        return ref _registers;
    }

    public bool TryRead(long address, Span<byte> bytes) => bytes.IsEmpty || (IsAlive && ProcessMemory.TryRead(Id, address, bytes));

    public bool TryWrite(long address, ReadOnlySpan<byte> bytes) =>
        bytes.IsEmpty || (IsAlive && ProcessMemory.TryWrite(Id, address, bytes));

    /// <summary>Writes a byte of read-only memory.</summary>
    public void ChangeCode(long address, byte value)
    {
        long word = 0;
        _ = Request(PeekText, address, (long)&word) < 0 ? 0 : Request(PokeText, address, (word & ~0xFFL) | value);
    }

    /// <summary>Traces and stops a child of the tracer. Returns 0, or a negated errno.</summary>
    public long Attach()
    {
        const int MarksCalls = 1, FollowsClones = 2 | 4 | 8, ReportsExec = 0x10, ReportsSeccomp = 0x80, KillsOnExit = 0x10_0000;
        if (Request(Seize, 0, MarksCalls | FollowsClones | ReportsExec | ReportsSeccomp | KillsOnExit) is < 0 and var error)
        {
            return error;
        }

        _ = Request(Interrupt, 0, 0);
        if (Expect(Wait(Id)) == ExecStop)
        {
            RunToCallBoundary();
        }

        return 0;
    }

    /// <summary>Takes the first stop of a thread that <paramref name="parent"/> has cloned with changed arguments.</summary>
    public void Adopt(Tracee parent)
    {
        Expect(Wait(Id));
        Registers asked = parent._registers;
        ChangeRegisters().SetArguments([asked.Rdi, asked.Rsi, asked.Rdx, asked.R10, asked.R8, asked.R9]);
        (_registers.Rip, _registers.Rcx) = (asked.Rip, asked.Rip);
    }

    /// <summary>Runs the thread until its next stop, and returns the kind of that stop.</summary>
    /// <param name="pending">The signals that are pending in the simulation.</param>
    /// <param name="findsSpins">Whether a spin loop causes a <see cref="SpinStop"/>.</param>
    /// <exception cref="TracingException">The thread has ended.</exception>
    public int Resume(ulong pending, bool findsSpins)
    {
        int stop = Computes;
        for (int examinations = 0; stop == Computes; examinations++)
        {
            Ring(pending);
            tracer.Spins.Begin(findsSpins ? this : null, examinations);
            stop = Step(Continue);
            bool isInterrupted = tracer.Spins.End();

            // Sending SIGSTOP discards a pending SIGCONT.
            Doorbells |= isInterrupted ? Signals.Bit(Signals.Continue) : 0;
            if (Expect(stop) == Signals.Stop)
            {
                // An interruption that has come too late for an earlier stretch is dropped.
                stop = isInterrupted && _registers.Call == Registers.NoCall ? FindSpin() : Computes;
            }
        }

        IsAtCall = stop == CallStop;
        return stop;
    }

    /// <summary>Sends the <see cref="Doorbells"/> of those signals that are still pending.</summary>
    public void Ring(ulong pending)
    {
        for (ulong rest = Doorbells & pending; rest != 0; rest &= rest - 1)
        {
            _ = RealKernel.Call(RealKernel.KillThread, processId, Id, (long)ulong.TrailingZeroCount(rest) + 1);
        }

        Doorbells = 0;
    }

    /// <summary>At a signal stop: whether an instruction has caused the signal.</summary>
    public bool IsFault()
    {
        int* info = stackalloc int[SignalInfo.Bytes / sizeof(int)];
        return Request(GetSignalInfo, 0, (long)info) == 0 && info[2] > 0;
    }

    /// <summary>At a signal stop: runs the handler when the thread continues. An empty <c>siginfo_t</c> keeps the real one.</summary>
    public void Deliver(int signal, ReadOnlySpan<byte> info)
    {
        _signalToDeliver = signal;
        fixed (byte* first = info)
        {
            _ = info.IsEmpty ? 0 : Request(SetSignalInfo, 0, (long)first);
        }
    }

    /// <summary>Returns the result of a real call in the thread. The registers are restored, unless it replaces the program.</summary>
    /// <exception cref="TracingException">The thread has ended.</exception>
    public long Call(long number, params ReadOnlySpan<long> arguments)
    {
        // A doorbell aborts a clone with this internal error. The next attempt consumes the doorbell.
        const long MustRestart = -513;
        Registers saved = _registers;
        bool hasExecuted;
        do
        {
            hasExecuted = RunCall(number, arguments);
        }
        while (_registers.Rax == MustRestart);

        long result = _registers.Rax;
        if (!hasExecuted)
        {
            ChangeRegisters() = saved;
        }

        return result;
    }

    /// <summary>Like <see cref="Call"/>, for a call that must succeed.</summary>
    public long Require(string call, params ReadOnlySpan<long> arguments) =>
        RealKernel.Require(Call(CallNames.NumberOf(call), arguments), call);

    /// <summary>Returns the errno with which another filter refuses a traced call, or 0. The call is not executed.</summary>
    public int FindRefusal(long number)
    {
        Load(number, [0, 0, 0, 0, 0, 0]);
        RunToCallBoundary();
        if (Expect(Step(ContinueToCall)) != CallStop)
        {
            return (int)-_registers.Rax;
        }

        ChangeRegisters().Call = Registers.NoCall;
        RunToCallBoundary();
        return 0;
    }

    /// <summary>Maps the <see cref="SharedPages"/> into a new address space.</summary>
    public void MapSharedPages(int descriptor = SharedPages.TracedDescriptor)
    {
        const int ReadExecute = 5, ReadWrite = 3, SharedAndFixed = 0x11, CallCode = 0x050F, Page = SharedPages.PageBytes;

        // The first call needs an instruction of its own.
        long shared = _callInstruction;
        long word = 0;
        _callInstruction = _registers.Rip;
        RealKernel.Require(Request(PeekText, _callInstruction, (long)&word), "reading the code of a traced process");
        RealKernel.Require(Request(PokeText, _callInstruction, (word & ~0xFFFFL) | CallCode), "changing the code of a traced process");
        Map(0, Page, ReadExecute);
        _ = Request(PokeText, _callInstruction, word);
        _callInstruction = shared;
        Map(Page, SharedPages.Bytes - Page, ReadWrite);

        void Map(long offset, long bytes, int access) => RealKernel.Require(
            Call(RealKernel.Map, SharedPages.Address + offset, bytes, access, SharedAndFixed, descriptor, offset),
            "mapping memory into a traced process");
    }

    /// <summary>Ends this thread, which is not the leader of its process.</summary>
    public void Exit()
    {
        Load(CallNames.NumberOf("exit"), [0]);
        while (Step(Continue) != Ended)
        {
        }
    }

    /// <summary>The caller then reaps all threads of the process, the leader last.</summary>
    public void KillProcess() => _ = IsAlive ? RealKernel.Call(RealKernel.Kill, processId, Signals.Kill) : 0;

    public void Reap()
    {
        while (IsAlive)
        {
            Wait(Id);
        }
    }

    // Returns whether the call has replaced the program.
    private bool RunCall(long number, ReadOnlySpan<long> arguments)
    {
        bool hasEntered = IsAtCall;
        Load(number, arguments);
        if (!hasEntered)
        {
            RunToCallBoundary();
        }

        // A thread that calls execve takes the id of its leader.
        return RunToCallBoundary(mayChangeId: CallNames.Of(number) is "execve" or "execveat");
    }

    private void Load(long number, ReadOnlySpan<long> arguments)
    {
        ChangeRegisters().SetArguments(arguments);
        (_registers.Rax, _registers.Call, _registers.Rip) =
            IsAtCall ? (number, number, _registers.Rip) : (number, Registers.NoCall, _callInstruction);
        IsAtCall = false;
    }

    private bool RunToCallBoundary(bool mayChangeId = false)
    {
        bool hasExecuted = false;
        for (int stop; (stop = Expect(Step(ContinueToCall, mayChangeId))) != CallBoundary;)
        {
            if (stop == Signals.SegmentationFault && IsFault())
            {
                throw new TracingException("a traced process has lost the memory that the simulator had mapped into it");
            }

            hasExecuted |= stop == ExecStop;
            Doorbells |= stop <= Signals.Last ? Signals.Bit(stop) : 0;
        }

        return hasExecuted;
    }

    private int Step(int request, bool mayChangeId = false)
    {
        if (_hasChangedRegisters)
        {
            fixed (Registers* registers = &_registers)
            {
                _ = Request(SetRegisters, 0, (long)registers);
            }
        }

        _ = Request(request, 0, _signalToDeliver);
        (_signalToDeliver, _hasChangedRegisters, _mask) = (0, false, null);
        return Wait(mayChangeId ? -1 : Id);
    }

    private int Wait(int expected)
    {
        const int AllOfThisThread = 0x6000_0000, InterruptedWait = -4, Stopped = 0x7F;
        int status = 0;
        long found;
        while ((found = RealKernel.Call(RealKernel.Wait, expected, (long)&status, AllOfThisThread)) == InterruptedWait)
        {
        }

        if ((status & 0xFF) != Stopped || (found != Id && found != processId))
        {
            (IsAlive, _endStatus) = (false, status);
            return Ended;
        }

        Id = (int)found;
        fixed (Registers* registers = &_registers)
        {
            _ = Request(GetRegisters, 0, (long)registers);
        }

        return status >> 8;
    }

    private int Expect(int stop) => stop != Ended ? stop : throw new TracingException(
        string.Create(CultureInfo.InvariantCulture, $"a traced process was ended outside the simulation, by signal {_endStatus & 0x7F}"));

    private long Request(int request, long address, long data) => RealKernel.Call(RealKernel.Trace, request, Id, address, data);
}
