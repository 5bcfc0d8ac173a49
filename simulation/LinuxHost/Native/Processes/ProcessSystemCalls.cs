using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The calls that create, end and wait for processes and threads.</summary>
internal static class ProcessSystemCalls
{
    private const long SharesMemory = 0x100;
    private const long SharesFiles = 0x200 | 0x400;
    private const long SharesHandlers = 0x800;
    private const long ReturnsDescriptor = 0x1000;
    private const long HoldsParent = 0x4000;
    private const long Sibling = 0x8000;
    private const long IsThread = 0x1_0000;
    private const long SharesSemaphores = 0x4_0000;
    private const long SetsStorage = 0x8_0000;
    private const long SetsParentWord = 0x10_0000;
    private const long ClearsChildWord = 0x20_0000;
    private const long Detached = 0x40_0000;
    private const long SetsChildWord = 0x100_0000;

    private const int DoesNotBlock = 1;
    private const int ForStopped = 2;
    private const int ForExited = 4;
    private const int ForContinued = 8;
    private const int KeepsReport = 0x100_0000;

    public static void Register(CallTable table)
    {
        table.AddBlocking("clone", static call =>
            CloneAsync(call, flags: (uint)call.A, stack: call.B, parentWord: call.C, childWord: call.D, storage: call.E));
        table.AddBlocking("fork", static call => CloneAsync(call, flags: Signals.Child));
        table.AddBlocking("vfork", static call => CloneAsync(call, flags: SharesMemory | HoldsParent | Signals.Child));
        table.AddBlocking("execve", static call => ExecCalls.ExecuteAsync(call, path: call.A, arguments: call.B, variables: call.C));
        table.Add("exit exit_group", Exit);
        table.AddBlocking("wait4", Wait4Async);
        table.AddBlocking("waitid", WaitIdAsync);
        table.AddBlocking("futex", static call => Futexes.Of(call.Program).AnswerAsync(
            call, address: call.A, command: (int)call.B, value: (int)call.C, limit: call.D, target: call.E, bitsOrExpected: (int)call.F));
        table.Add("set_tid_address", static call =>
        {
            call.Thread.ClearsOnExit = call.A;
            return call.Thread.Id;
        });
        SignalCalls.Register(table);
        TimeCalls.Register(table);
        TimerCalls.Register(table);
        IdentityCalls.Register(table);
        MachineCalls.Register(table);
    }

    private static async ValueTask<long> CloneAsync(
        SystemCall call, long flags, long stack = 0, long parentWord = 0, long childWord = 0, long storage = 0)
    {
        const long Simulated = HoldsParent | SetsParentWord | ClearsChildWord | SetsChildWord;
        const long Threads = IsThread | SharesFiles | SharesHandlers;
        (NativeThread parent, NativeProgram program) = (call.Thread, call.Program);
        if ((flags & ReturnsDescriptor) != 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        bool isThread = (flags & Threads) == Threads;
        if ((flags & ~(Simulated | SharesMemory | SharesSemaphores | SetsStorage | Detached | 0xFF)) != (isThread ? Threads : 0))
        {
            return program.Refuse(call, $"with the flags 0x{flags:x}");
        }

        long realId = parent.Substitute("clone", (flags & ~Simulated) | (isThread ? 0 : Sibling), stack, 0, 0, storage);
        if (realId < 0)
        {
            // The result of the run must not depend on the limits of the real machine.
            return realId == -ErrorNumber.InvalidArgument ? realId : RealKernel.Require(realId, "creating a process or thread");
        }

        var tracee = new Tracee(program.Tracer, (int)realId, isThread ? parent.Tracee.ProcessId : (int)realId);
        program.Tracer.Run(() => tracee.Adopt(parent.Tracee));
        int id = program.NextId();
        NativeProcess process = call.Process;
        if (!isThread)
        {
            process = new NativeProcess(program, id, process.Descriptors.Fork(), process.WorkingFolder, process) { Leader = tracee };
            program.Processes.Add(process);
        }

        long clearedWord = (flags & ClearsChildWord) != 0 ? childWord : 0;
        new NativeThread(process, id, tracee) { ClearsOnExit = clearedWord, Name = parent.Name }.Start();
        _ = (flags & SetsParentWord) != 0 && parent.Tracee.TryWrite(parentWord, BitConverter.GetBytes(id));
        _ = (flags & SetsChildWord) != 0 && tracee.TryWrite(childWord, BitConverter.GetBytes(id));
        if ((flags & HoldsParent) != 0)
        {
            await parent.WaitAsync(() => process.HasExecuted || !process.IsAlive, "its child to start", isInterruptible: false);
        }

        return id;
    }

    private static long Exit(SystemCall call)
    {
        if (call.Number == CallNames.NumberOf("exit") && call.Process.Threads.Exists(other => other != call.Thread && other.IsAlive))
        {
            call.Thread.Exit();
        }
        else
        {
            call.Process.Terminate(((int)call.A & 0xFF) << 8);
        }

        return 0;
    }

    private static async ValueTask<long> Wait4Async(SystemCall call)
    {
        (long result, _, int status) = await WaitForChildAsync(call, (int)call.A, ((int)call.C & ~KeepsReport) | ForExited, call.D);
        if (result > 0 && call.B != 0)
        {
            call.Thread.Write(call.B, status);
        }

        return result;
    }

    private static async ValueTask<long> WaitIdAsync(SystemCall call)
    {
        int? selector = (int)call.A switch { 0 => -1, 1 when (int)call.B > 0 => (int)call.B, 2 => -(int)call.B, _ => null };
        if (selector is null || (call.D & (ForExited | ForStopped | ForContinued)) == 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        (long result, NativeProcess? child, int status) = await WaitForChildAsync(call, selector.Value, (int)call.D, call.E);
        if (result >= 0 && call.C != 0)
        {
            call.Thread.Write(call.C, child?.Describe(status).ToBytes() ?? new byte[SignalInfo.Bytes]);
        }

        return Math.Min(result, 0);
    }

    private static async ValueTask<(long Result, NativeProcess? Child, int Status)> WaitForChildAsync(
        SystemCall call, int selector, int options, long usage)
    {
        List<NativeProcess> processes = call.Program.Processes;
        Predicate<NativeProcess> isChild = other => other.Parent == call.Process && SignalCalls.Selects(selector, call.Process, other);
        Predicate<NativeProcess> hasReport = other => other.Report is { } status && isChild(other) && (options & KindOf(status)) != 0;
        if ((options & DoesNotBlock) == 0
            && await call.Thread.WaitAsync(() => processes.Exists(hasReport) || !processes.Exists(isChild), "a child") != WaitResult.Ready)
        {
            return (call.Thread.Interrupted(mayRestart: true), null, 0);
        }

        if (processes.Find(hasReport) is not { Report: { } report } child)
        {
            return (processes.Exists(isChild) ? 0 : -ProcessErrors.NoChild, null, 0);
        }

        if ((options & KeepsReport) == 0)
        {
            child.Report = null;
            _ = child.Ended.IsCompleted && processes.Remove(child);
        }

        MachineCalls.WriteUsage(call.Thread, usage, child.CpuTime);
        return (child.Id, child, report);
    }

    private static int KindOf(int status) =>
        status == NativeProcess.ContinuedStatus ? ForContinued : (status & 0xFF) == NativeProcess.StoppedStatus ? ForStopped : ForExited;
}
