using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Sends and delivers the signals of a process. The real kernel keeps the masks and calls the handlers.</summary>
internal sealed class SignalDelivery(NativeProcess process, SignalDelivery? parent)
{
    private readonly SignalAction[] _actions = parent is null ? new SignalAction[Signals.Last + 1] : [.. parent._actions];

    // If a trapped instruction faults while SIGSEGV is blocked, the real kernel removes the handler.
    private bool _mayLackFaultHandler = parent?._mayLackFaultHandler ?? false;

    public SignalQueue Pending { get; } = new();

    /// <summary>The signals whose action is to do nothing.</summary>
    public ulong Ignored { get; private set; } = parent?.Ignored ?? Signals.IgnoredByDefault;

    public SignalAction ActionOf(int signal) => _actions[signal];

    public void SetAction(int signal, SignalAction action)
    {
        ulong bit = Signals.Bit(signal);
        _actions[signal] = action;
        Ignored &= ~bit;
        if (action.IsIgnore || (action.IsDefault && Signals.Has(Signals.IgnoredByDefault, signal)))
        {
            Ignored |= bit;
            Discard(bit);
        }
    }

    /// <summary>A new program has no handlers.</summary>
    public void RemoveHandlers()
    {
        for (int signal = 1; signal <= Signals.Last; signal++)
        {
            _actions[signal] = new SignalAction(_actions[signal].IsIgnore ? 1 : 0, 0, 0, 0);
        }

        Ignored |= Signals.IgnoredByDefault;
    }

    /// <param name="info">The signal. Number 0 has no effect.</param>
    /// <param name="target">The receiving thread; null for any.</param>
    public void Send(SignalInfo info, NativeThread? target = null)
    {
        int signal = info.Signal;
        if (signal == 0 || !process.IsAlive)
        {
            return;
        }

        if (signal == Signals.Continue)
        {
            Discard(Signals.Stopping);
            process.Continue();
        }

        List<NativeThread> threads = target is null ? process.Threads.FindAll(static thread => thread.IsAlive) : [target];
        NativeThread? receiver = threads.Find(thread => !Signals.Has(thread.BlockedSignals, signal));
        if (receiver is not null && TryActWithoutHandler(signal))
        {
            return;
        }

        (target?.OwnSignals ?? Pending).Add(info);
        threads.ForEach(thread => thread.Tracee.Doorbells |= Signals.Bit(signal));
        process.Program.CheckWaits();
    }

    /// <summary>Handles the stop of a thread at a real signal. One that was sent from outside the simulation is dropped.</summary>
    public void OnStop(NativeThread thread, int signal)
    {
        Tracee tracee = thread.Tracee;
        if (Signals.Has(Signals.Faults, signal) && tracee.IsFault())
        {
            OnFault(thread, signal);
        }
        else if (thread.TryTakeSignal(Signals.Bit(signal), out SignalInfo info) && !TryActWithoutHandler(signal))
        {
            tracee.Doorbells |= Signals.Bit(signal);
            Deliver(thread, signal, info.ToBytes());
        }
    }

    private void OnFault(NativeThread thread, int signal)
    {
        SignalAction action = _actions[signal];
        if (signal == Signals.SegmentationFault && TrappedInstructions.TryExecute(thread.Tracee, process.Program))
        {
            _mayLackFaultHandler = true;
        }
        else if (action.IsDefault || action.IsIgnore)
        {
            process.Terminate(signal);
        }
        else if (signal == Signals.SegmentationFault && _mayLackFaultHandler)
        {
            // The instruction then faults again.
            _mayLackFaultHandler = false;
            long staged = process.Program.Tracer.Pages.StageWords(action.Handler, action.Flags, action.Restorer, (long)action.Mask);
            thread.Inject("rt_sigaction", signal, staged, 0, sizeof(ulong));
        }
        else
        {
            Deliver(thread, signal, []);
        }
    }

    private void Deliver(NativeThread thread, int signal, ReadOnlySpan<byte> info)
    {
        thread.OnSignal(signal);
        thread.Tracee.Deliver(signal, info);
        if (_actions[signal].IsUsedOnce)
        {
            SetAction(signal, default);
        }
    }

    private bool TryActWithoutHandler(int signal)
    {
        if (Signals.Has(Ignored, signal))
        {
            return true;
        }

        if (!_actions[signal].IsDefault)
        {
            return false;
        }

        if (Signals.Has(Signals.Stopping, signal))
        {
            process.Stop(signal);
        }
        else
        {
            process.Terminate(signal);
        }

        return true;
    }

    private void Discard(ulong set)
    {
        Pending.Remove(set);
        process.Threads.ForEach(thread => thread.OwnSignals.Remove(set));
    }
}
