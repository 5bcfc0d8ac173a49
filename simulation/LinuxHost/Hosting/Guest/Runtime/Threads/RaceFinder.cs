// A thread that is switched out just before a call on a collection can make that call at any moment. If another thread reaches a call on
// the same collection meanwhile, nothing orders the two calls. That is a data race, whether or not this run corrupts anything.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Switches the threads of a process at its switch points, and reports collections that two threads use at once.</summary>
internal sealed class RaceFinder(HostedProcess process, ThreadControl threads)
{
    private readonly ServiceSwitches _switches = new(process.Machine, threads);
    private readonly List<Access> _accesses = [];
    private readonly RaceReversal? _reversal =
        threads.Scheduling.ReversedRace is [var delayed, var awaited] ? new(process.Machine, threads, delayed, awaited) : null;

    public bool ChecksCollections { get; set; }

    /// <summary>Null if the rates of the plan decide on the switches.</summary>
    public IThreadSchedule? Schedule { get; set; }

    /// <summary>The threads that <see cref="LockCycles"/> has found, if any.</summary>
    public IReadOnlyList<HostedThread> Deadlocked { get; set; } = [];

    /// <summary>Called before an access that another thread could observe.</summary>
    /// <param name="self">The calling thread.</param>
    /// <param name="call">The kind of the switch point.</param>
    /// <param name="subject">The collection that the thread is about to call, the label of another access, or null.</param>
    public void Reach(HostedThread self, ThreadCall call, object? subject)
    {
        // The detector reports a call on an unsynchronized collection next, with its label.
        if (self.Initializers == 0 && (subject is string or null || subject.GetType().Namespace != "System.Collections.Generic"))
        {
            Pass(self, call, subject, subject as string, use: null);
        }
    }

    /// <param name="self">The calling thread.</param>
    /// <param name="point">Its number in <see cref="HotPoints"/>; negative for synchronization, which is never skipped.</param>
    public void ReachInPackage(HostedThread self, int point)
    {
        if (point >= 0 && self.HotPoints.Visit(point) && self.Initializers == 0)
        {
            process.BusyLoops.OnSkipped(HotPoints.BlocksPerSample);
        }

        Reach(self, ThreadCall.SwitchInPackage, subject: null);
    }

    /// <summary>Called by the race detector before an access.</summary>
    public void Reach(PendingAccess access)
    {
        HostedThread self = ThreadControl.Self!;
        bool writes = access.Kind == MemoryEvent.WriteObject;
        ThreadCall call = writes ? ThreadCall.WriteCollection : ThreadCall.ReadCollection;
        Access? use = ChecksCollections && MayCorrupt(access) ? new(self, access.Owner!, writes, access.Locks) : null;

        // An update has the label of its store, but precedes its read. A pause there would lose nothing.
        bool pauses = access.Kind != MemoryEvent.Update && _reversal?.Reach(self, access) == true;
        IRaceGuide? guide = process.Detector?.Guide;
        Action? meet = access.Site is null ? null : guide?.Reach(access);
        if (use is not null && FindConflict(use.Collection, writes) is { } other && guide?.Blames(use.Collection) != false
            && guide?.Blames(access.Called) != false)
        {
            other.Conflict = use.Describe();
            Schedule?.Record(self, call, use.Collection);
            AwaitReport(other);
        }
        else if (meet is not null)
        {
            Switch(use, meet);
        }
        else if (pauses)
        {
            Switch(use, Reverse(self, access));
        }
        else if (access.IsCall)
        {
            Pass(self, call, access.Owner, access.Site is null ? null : access.Label.ToString(), use);
        }

        Schedule?.Locate(self, access);
    }

    // Closing a stream is a common way to end its use by other threads.
    private static bool MayCorrupt(PendingAccess access) => access is { IsCall: true, Site: not null }
        && !access.Label.Contains(".Dispose", StringComparison.Ordinal) && !access.Label.Contains(".Close`", StringComparison.Ordinal);

    private void Pass(HostedThread self, ThreadCall call, object? subject, string? label, Access? use)
    {
        if (process.BusyLoops.OnAccess())
        {
            return;
        }

        if (Schedule is null && _switches.Decide(self, call, label ?? subject) is { } pauses)
        {
            Switch(use, Yield(pauses));
            _switches.Continue(self, label);
        }
        else if (Schedule?.Reach(self, call, subject, label) is { } stall)
        {
            Switch(use, Interrupt(self, stall, call, subject));
        }
    }

    // The call could throw before the other thread has reported the conflict.
    private void AwaitReport(Access other) => threads.Wait(() => !_accesses.Contains(other), Timeout.Infinite, "its turn");

    // The closures are created here, so that a point without a switch allocates nothing.
    private Action Yield(bool pauses) => () => threads.WaitInComputation(() => !pauses, pauses ? 1 : Timeout.Infinite, "its turn");

    private Action Reverse(HostedThread self, PendingAccess access) => () => _reversal!.Pause(self, access);

    private Action Interrupt(HostedThread self, TimeSpan stall, ThreadCall call, object? subject) =>
        () => Schedule!.Interrupt(self, stall, call, subject);

    private void Switch(Access? access, Action wait)
    {
        if (access is null)
        {
            wait();
            return;
        }

        _accesses.Add(access);
        wait();
        _accesses.Remove(access);

        // Reported by the thread that was switched out, because only a thread itself can capture its stack.
        if (access.Conflict is { } conflict)
        {
            string machine = process.Machine.Name;
            string stacks = $"{access.Describe()}\n{conflict}";
            string statement = $"two threads of {machine} use a {access.Collection.GetType().Name.Split('`')[0]} without synchronization";
            process.Machine.World.Fail(new Violation(ViolationClass.Safety, HostedChecks.CollectionRace, statement)
            {
                Machine = machine,
                Frames = ExceptionText.FramesIn(stacks),
            }.With(SectionKind.Evidence, stacks));
        }
    }

    private Access? FindConflict(object collection, bool writes)
    {
        foreach (Access other in _accesses)
        {
            if (other.Collection == collection && (writes || other.Writes) && other.Conflict is null)
            {
                return other;
            }
        }

        return null;
    }

    private sealed class Access(HostedThread thread, object collection, bool writes, string[] locks)
    {
        public object Collection => collection;

        public bool Writes => writes;

        /// <summary>Describes the other thread's access, if there was one.</summary>
        public string? Conflict { get; set; }

        /// <summary>Only its own thread may call this.</summary>
        public string Describe() => $"{thread.Name} {(writes ? "changes" : "reads")} it, {RaceSide.Holding(locks)}\n{StackText.OfCaller()}";
    }
}
