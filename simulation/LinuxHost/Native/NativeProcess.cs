using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native;

/// <summary>A process of a native program. Its real process is a child of the tracer, so it never sees a real SIGCHLD.</summary>
internal sealed class NativeProcess
{
    /// <summary>The user that signals name as their sender.</summary>
    public const int User = ProgramUser.Id;

    /// <summary>The descriptors from this one to below <see cref="FirstDescriptor"/> are real files that are only read.</summary>
    public const int FirstRealDescriptor = 16;

    /// <summary>The lowest number of a new simulated descriptor. For process substitution, bash counts down from 63.</summary>
    public const int FirstDescriptor = 48;

    /// <summary>The wait status of a process that has received SIGCONT.</summary>
    public const int ContinuedStatus = 0xFFFF;

    /// <summary>The low byte of the wait status of a stopped process.</summary>
    public const int StoppedStatus = 0x7F;

    private const int NameLengthMax = 15;

    private readonly TaskCompletionSource<int> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _status;

    public NativeProcess(NativeProgram program, int id, DescriptorTable descriptors, string workingFolder, NativeProcess? parent = null)
    {
        (Program, Id, Descriptors, WorkingFolder, Parent) = (program, id, descriptors, workingFolder, parent);
        (Group, Session) = (parent?.Group ?? id, parent?.Session ?? id);
        (Umask, Executable) = (parent?.Umask ?? 0b000_010_010, parent?.Executable ?? string.Empty);
        Credentials = parent?.Credentials ?? Credentials.Default;
        Name = parent?.Name ?? string.Empty;
        StartedAt = program.Now;
        Signals = new SignalDelivery(this, parent?.Signals);
        Limits = parent is null ? [] : new(parent.Limits);
        Addresses = parent?.Addresses.Fork() ?? new AddressSpace();
    }

    public NativeProgram Program { get; }

    /// <summary>The simulated process id.</summary>
    public int Id { get; }

    /// <summary>Null if the simulator has started the process, or if it is an orphan that no ancestor has adopted.</summary>
    public NativeProcess? Parent { get; private set; }

    public int ParentId => Parent?.Id ?? 1;

    /// <summary>Whether it adopts the orphans among its descendants, as an init process does.</summary>
    public bool IsSubreaper { get; set; }

    /// <summary>The start of the name by which its program or script was executed, unless it has chosen another.</summary>
    public string Name { get; set => field = value[..Math.Min(value.Length, NameLengthMax)]; }

    /// <summary>The <see cref="NativeProgram.Now"/> of its creation.</summary>
    public long StartedAt { get; }

    public int Group { get; set; }

    public int Session { get; set; }

    public DescriptorTable Descriptors { get; }

    /// <summary>A full path.</summary>
    public string WorkingFolder { get; set; }

    /// <summary>The real path of the executable file.</summary>
    public string Executable { get; set; }

    public Credentials Credentials { get; set; }

    public AddressSpace Addresses { get; set; }

    public int Umask { get; set; }

    public SignalDelivery Signals { get; }

    /// <summary>The resource limits that have been changed.</summary>
    public Dictionary<int, (long Soft, long Hard)> Limits { get; }

    /// <summary>The timers of <c>timer_create</c>, and that of <c>alarm</c>.</summary>
    public SortedDictionary<int, NativeTimer> Timers { get; } = [];

    /// <summary>The threads whose tasks have not ended.</summary>
    public List<NativeThread> Threads { get; } = [];

    /// <summary>The first real thread. It stays stopped after its exit, because the real process lives only as long as it does.</summary>
    public Tracee? Leader { get; set; }

    /// <summary>Nanoseconds. Only calls and readings of the clock take time.</summary>
    public long CpuTime { get; set; }

    public int SignalAtEndOfParent { get; set; }

    public bool HasExecuted { get; set; }

    public bool IsAlive { get; private set; } = true;

    public bool IsStopped { get; private set; }

    /// <summary>The wait status of a change that the parent has not collected.</summary>
    public int? Report { get; set; }

    /// <summary>Completes with the exit code, or 128 plus the signal, after the descriptors are closed.</summary>
    public Task<int> Ended => _ended.Task;

    /// <summary>Converts a wait status to what SIGCHLD and <c>waitid</c> report.</summary>
    public SignalInfo Describe(int status)
    {
        const int Exited = 1, Killed = 2, Stopped = 5, Continued = 6;
        (int code, int value) = status == ContinuedStatus ? (Continued, Native.Signals.Continue) : (status & 0xFF) switch
        {
            0 => (Exited, status >> 8),
            StoppedStatus => (Stopped, status >> 8),
            _ => (Killed, status),
        };
        return new SignalInfo(Native.Signals.Child, code, Id, value);
    }

    /// <summary>Ends the process with this status. Its last thread closes the descriptors, after any pending disk operation.</summary>
    public void Terminate(int status)
    {
        if (IsAlive)
        {
            _status = status;
            KillRealProcess();
            DisposeTimers(static _ => true);
            Program.CheckWaits();
        }
    }

    public void KillRealProcess()
    {
        if (IsAlive && Leader is { } leader)
        {
            Program.Tracer.Run(() =>
            {
                leader.KillProcess();
                Threads.FindAll(thread => thread.Tracee != leader).ForEach(static thread => thread.Tracee.Reap());
                leader.Reap();
            });
        }

        IsAlive = false;
    }

    public void DisposeTimers(Func<int, bool> isSelected)
    {
        foreach (int id in Timers.Keys.Where(isSelected).ToList())
        {
            Timers[id].Dispose();
            Timers.Remove(id);
        }
    }

    public void Stop(int signal) => SetStopped(true, (signal << 8) | StoppedStatus);

    public void Continue() => SetStopped(false, ContinuedStatus);

    /// <summary>Called by the task of the last thread.</summary>
    public async ValueTask FinishAsync()
    {
        await Descriptors.CloseAllAsync(isExec: false);
        foreach (NativeProcess child in Program.Processes.FindAll(child => child.Parent == this))
        {
            child.Parent = FindSubreaper();
            child.Signals.Send(new SignalInfo(child.SignalAtEndOfParent, Sender: Id));
            if (child.Ended.IsCompleted)
            {
                child.Parent?.Signals.Send(child.Describe(child._status));
            }
        }

        Report = _status;
        _ended.SetResult((_status & 0xFF) == 0 ? _status >> 8 : 128 + _status);
        Program.Processes.RemoveAll(static process =>
            process.Ended.IsCompleted && (process.Parent?.Signals.ActionOf(Native.Signals.Child).LeavesNoZombies ?? true));
        Parent?.Signals.Send(Describe(_status));
        Program.CheckWaits();
    }

    /// <summary>Completes <see cref="Ended"/> because the machine has stopped.</summary>
    public void Abandon() => _ended.TrySetResult(128 + Native.Signals.Kill);

    private NativeProcess? FindSubreaper() => Parent is null or { IsSubreaper: true, IsAlive: true } ? Parent : Parent.FindSubreaper();

    private void SetStopped(bool isStopped, int status)
    {
        if (IsStopped == isStopped)
        {
            return;
        }

        (IsStopped, Report) = (isStopped, status);
        if (Parent?.Signals is { } signals && !signals.ActionOf(Native.Signals.Child).IgnoresStoppedChildren)
        {
            signals.Send(Describe(status));
        }

        Program.CheckWaits();
    }
}
