// Each thread is a task of the simulator. In a step, the real thread runs from call to call, until a call blocks or its quantum is used up.
// So one thread runs at a time, and the seed chooses which.
//
// A system call or a reading of a clock takes about 1 µs of virtual time.

using SimGraph.Hosting.Native.Processes;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native;

internal sealed partial class NativeThread
{
    /// <summary>The virtual time that a call takes, in 100 ns ticks.</summary>
    public const long CallTicks = 10;

    private const uint QuantumCallsMax = 64;
    private const uint PreemptionMicrosecondsMax = 64;

    // The pause of a spinning thread doubles each time. After the last one it keeps the processor, and is reported as stuck.
    private const int SpinsMax = 20;
    private const long FirstSpinPause = 100 * TimeCalls.Microsecond;

    private SystemCall _call;
    private int _spins;
    private ValueTask<long>? _blocked;
    private string? _loggedCall;
    private long _quantum = QuantumCallsMax;

    /// <summary>The number of the latest trapped call.</summary>
    public long LastCall => _call.Number;

    /// <summary>How many calls in a row have had the number of the latest one. A handler may restart the count.</summary>
    public long Repeats { get; set; }

    private World World => Program.Machine.World;

    // Only another thread or the signal of a timer can end a spin loop.
    private bool MayBeReleased => process.Threads.Count > 1 || Program.Processes.Count > 1 || Program.ArmedTimers > 0;

    /// <summary>Adds the thread to its process, and schedules it.</summary>
    public void Start()
    {
        process.Threads.Add(this);
        tracee.Doorbells = PendingSignals;
        Program.Kernel.Run($"thread {Id}", _ => RunAsync());
    }

    /// <summary>Records the delivery of a signal.</summary>
    public void OnSignal(int signal)
    {
        Fold(-1, signal);
        Program.Log?.Write(this, $"signal {signal}");
    }

    private async Task RunAsync()
    {
        Action step = Step;
        try
        {
            while (IsAlive && World.Violation is null)
            {
                Program.Activity.Running = this;
                Program.Tracer.Run(step);
                Program.Activity.Running = null;
                Program.Activity.Stepped?.Invoke();
                await WaitForNextStepAsync();
            }
        }
        catch (TracingException exception)
        {
            Program.Fail(exception);
        }

        // After a violation, the threads stay as they are for the report.
        if (!IsAlive && Program.IsAlive)
        {
            process.Threads.Remove(this);
            await (process.Threads.Count == 0 ? process.FinishAsync() : default);
        }
    }

    private async ValueTask WaitForNextStepAsync()
    {
        if (_blocked is { } blocked)
        {
            _blocked = null;
            long result;
            try
            {
                result = await blocked;
            }
            catch (BadAddressException)
            {
                result = -ProcessErrors.BadAddress;
            }

            Return(result);
        }

        if (_quantum <= 0 && IsAlive)
        {
            _quantum = 1 + World.Choose(Program.QuantumSite, Program.Machine, QuantumCallsMax);
            long pause = 1000 * (1 + World.Choose(Program.QuantumSite, Program.Machine, PreemptionMicrosecondsMax));
            pause += _spins == 0 ? 0 : FirstSpinPause << _spins;
            await WaitAsync(null, "a processor", Program.After(pause), isInterruptible: false);
        }

        if (process.IsStopped && IsAlive)
        {
            await WaitAsync(() => !process.IsStopped, "SIGCONT", isInterruptible: false);
        }
    }

    // Runs on the tracer's thread.
    private void Step()
    {
        SharedPages pages = Program.Tracer.Pages;
        Program.Steps++;
        while (IsAlive && _blocked is null && _quantum > 0 && !process.IsStopped && !Program.Machine.IsPaused && World.Violation is null)
        {
            pages.SetClocks(Program.Now, Program.WallTime);
            int stop = tracee.Resume(PendingSignals, findsSpins: _spins < SpinsMax && MayBeReleased);
            pages.ClearStaged();
            long reads = pages.ClockReads;
            Elapse((reads * ClockLibrary.ReadNanoseconds / TimeSpan.NanosecondsPerTick) + (stop == Tracee.CallStop ? CallTicks : 0));
            if (stop == Tracee.CallStop)
            {
                (_quantum, _spins) = (_quantum - 1, 0);
                World.ExtraWork++;
                Dispatch();
            }
            else if (stop == Tracee.SpinStop)
            {
                // A loop may hold a lock for a part of each round, so the seed chooses where it loses the processor.
                tracee.Advance((int)World.Choose(Program.QuantumSite, Program.Machine, (uint)tracee.SpinLength));
                (_quantum, _spins) = (0, _spins + 1);
                Program.Log?.Write(this, "spins");
            }
            else if (stop <= Signals.Last)
            {
                process.Signals.OnStop(this, stop);
            }
        }

        // A call can pause its own machine, through a fault that waits for it.
        _quantum = Program.Machine.IsPaused ? 0 : _quantum;
    }

    private void Dispatch()
    {
        ref readonly Registers asked = ref tracee.Registers;
        Repeats = asked.Call == LastCall ? Repeats + 1 : 0;
        _call = new SystemCall(this, asked.Call, asked.Rdi, asked.Rsi, asked.Rdx, asked.R10, asked.R8, asked.R9);
        _loggedCall = Program.Log is null ? null : CallLog.Describe(_call);
        long result;
        try
        {
#pragma warning disable CA2012, VSTHRD002 // The result is taken once: here if it is ready, and otherwise after the step.
            ValueTask<long> answer = AllCalls.Table.AnswerAsync(_call);
            if (!answer.IsCompleted)
            {
                _blocked = answer;
                Program.Log?.Write(this, $"{_loggedCall} blocks");
                return;
            }

            result = answer.GetAwaiter().GetResult();
#pragma warning restore CA2012, VSTHRD002
        }
        catch (BadAddressException)
        {
            result = -ProcessErrors.BadAddress;
        }

        Return(result);
    }

    private void Return(long result)
    {
        if (IsAlive)
        {
            SetResult(result);
        }

        _waitMask = null;

        // The argument registers are left out: those that a call does not use may hold the number of the core, if cpuid is not trapped.
        Fold(_call.Number, result);
        Program.Log?.Write(this, $"{_loggedCall} = {CallLog.Describe(result)}");
    }

    private void SetResult(long result)
    {
        if (result == SystemCall.Real && tracee.IsAtCall)
        {
            return;
        }

        if (result == SystemCall.Real)
        {
            result = Inject(_call.Number, [_call.A, _call.B, _call.C, _call.D, _call.E, _call.F]);
        }
        else if (_waitMask is { } mask && tracee.IsAtCall && DeliverableSignals != 0)
        {
            // The real sigsuspend returns at once, and leaves this mask in effect until the handler has returned.
            tracee.Doorbells |= DeliverableSignals;
            tracee.Ring(PendingSignals);
            Inject("rt_sigsuspend", Program.Tracer.Pages.StageWords((long)mask), sizeof(ulong));
        }

        ref Registers registers = ref tracee.ChangeRegisters();
        registers.Call = Registers.NoCall;
        (registers.Rax, registers.Rip) =
            result == SystemCall.Restart ? (_call.Number, registers.Rip - Registers.CallBytes) : (result, registers.Rip);
    }

    private void Elapse(long ticks)
    {
        World.Scheduler.Elapse(ticks);
        process.CpuTime += ticks * TimeSpan.NanosecondsPerTick;
    }

    private void Fold(long number, long result)
    {
        World.Scheduler.Fold((ulong)(((long)Id << 32) + number));
        World.Scheduler.Fold((ulong)result);
    }
}
