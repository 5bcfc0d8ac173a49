using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The calls that send, handle and wait for signals.</summary>
internal static class SignalCalls
{
    private const string ASignal = "a signal";

    public static void Register(CallTable table)
    {
        table.Add("rt_sigaction", SetAction);
        table.Add("kill", static call => Kill(call, (int)call.A, new SignalInfo((int)call.B, Sender: call.Process.Id)));
        table.Add("tgkill", static call => KillThread(call, (int)call.A, (int)call.B, ToThread(call, call.C)));
        table.Add("tkill", static call => KillThread(call, null, (int)call.A, ToThread(call, call.B)));
        table.Add("rt_sigqueueinfo", static call => Kill(call, (int)call.A, ReadInfo(call, call.B, call.C)));
        table.Add("rt_tgsigqueueinfo", static call => KillThread(call, (int)call.A, (int)call.B, ReadInfo(call, call.C, call.D)));
        table.Add("rt_sigpending", static call =>
            call.Thread.WriteOptional(call.A, (long)(call.Thread.PendingSignals & call.Thread.BlockedSignals)));
        table.AddBlocking("pause", static call => SuspendAsync(call.Thread, null));
        table.AddBlocking("rt_sigsuspend", static call => SuspendAsync(call.Thread, call.Thread.Read<ulong>(call.A)));
        table.AddBlocking("rt_sigtimedwait", TakeAsync);
    }

    /// <summary>Reads the id of <c>kill</c> and <c>wait4</c>: a process, the caller's group (0), all (-1), or a negated group.</summary>
    public static bool Selects(int selector, NativeProcess caller, NativeProcess other) =>
        selector > 0 ? other.Id == selector : selector == -1 ? other != caller : other.Group == (selector == 0 ? caller.Group : -selector);

    private static SignalInfo ToThread(SystemCall call, long signal) => new((int)signal, SignalInfo.ToThread, call.Process.Id);

    private static SignalInfo ReadInfo(SystemCall call, long signal, long address) =>
        new((int)signal, call.Thread.Read<int>(address + 8), call.Thread.Read<int>(address + 16), call.Thread.Read<long>(address + 24));

    private static long SetAction(SystemCall call)
    {
        if (call.B != 0 && (int)call.A is > 0 and <= Signals.Last and int signal && !Signals.Has(Signals.Unblockable, signal))
        {
            call.Process.Signals.SetAction(signal, call.Thread.Read<SignalAction>(call.B));
        }

        return SystemCall.Real;
    }

    private static long Kill(SystemCall call, int selector, SignalInfo info)
    {
        if (info.Signal is < 0 or > Signals.Last)
        {
            return -ErrorNumber.InvalidArgument;
        }

        List<NativeProcess> targets = call.Program.Processes.FindAll(other => Selects(selector, call.Process, other));
        targets.ForEach(target => target.Signals.Send(info));
        return targets.Count > 0 ? 0 : -ProcessErrors.NoSuchProcess;
    }

    private static long KillThread(SystemCall call, int? processId, int threadId, SignalInfo info)
    {
        if (info.Signal is < 0 or > Signals.Last)
        {
            return -ErrorNumber.InvalidArgument;
        }

        NativeThread? target = call.Program.Processes.Where(process => process.Id == (processId ?? process.Id))
            .SelectMany(static process => process.Threads).FirstOrDefault(thread => thread.Id == threadId && thread.IsAlive);
        target?.Process.Signals.Send(info, target);
        return target is null ? -ProcessErrors.NoSuchProcess : 0;
    }

    private static async ValueTask<long> SuspendAsync(NativeThread thread, ulong? mask)
    {
        await thread.WaitAsync(null, ASignal, signalMask: mask);
        return -ProcessErrors.Interrupted;
    }

    private static async ValueTask<long> TakeAsync(SystemCall call)
    {
        NativeThread thread = call.Thread;
        ulong set = thread.Read<ulong>(call.A);
        long time = call.C == 0 ? 0 : TimeCalls.ReadTime(thread, call.C);
        if (time < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        WaitResult result = await thread.WaitAsync(
            () => (thread.PendingSignals & set) != 0, ASignal, call.C == 0 ? NativeProgram.Never : call.Program.After(time),
            signalMask: thread.BlockedSignals | set);
        if (!thread.TryTakeSignal(set, out SignalInfo info))
        {
            return result == WaitResult.TimedOut ? -ErrorNumber.TryAgain : -ProcessErrors.Interrupted;
        }

        thread.Write(call.B, call.B == 0 ? [] : info.ToBytes());
        return info.Signal;
    }
}
