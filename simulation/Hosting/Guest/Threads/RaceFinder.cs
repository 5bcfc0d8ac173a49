// A thread that is switched out just before a call on a collection can make that call at any moment. If another thread reaches a call on
// the same collection meanwhile, nothing orders the two calls. That is a data race, whether or not this run corrupts anything.

using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Threads;

/// <summary>Switches the threads of a process at its switch points, and reports collections that two threads use at once.</summary>
internal sealed class RaceFinder(HostedProcess process, ThreadControl threads)
{
    // Computing takes virtual time, so that a loop that polls a field lets timers fire.
    private const int PointsPerMillisecond = 100_000;

    private readonly ServiceSwitches _switches = new(process.Machine, threads);
    private readonly List<Access> _accesses = [];
    private int _points;

    public bool ChecksCollections { get; set; }

    /// <summary>Decides on the switches in place of the rates, if the process runs tests.</summary>
    public TestSchedule? Schedule { get; set; }

    /// <summary>Called before an access that another thread could observe.</summary>
    /// <param name="self">The calling thread.</param>
    /// <param name="call">The kind of the switch point.</param>
    /// <param name="subject">The collection that the thread is about to call, the label of another access, or null.</param>
    public void Reach(HostedThread self, ThreadCall call, object? subject)
    {
        if (self.Initializers > 0)
        {
            return;
        }

        object? collection = subject is string ? null : subject;
        bool writes = call == ThreadCall.WriteCollection;
        if (ChecksCollections && collection is not null && FindConflict(collection, writes) is { } other)
        {
            // Waits for the report, because the call could throw first.
            other.Conflict = Describe(self, writes);
            Schedule?.Record(self, call, subject);
            threads.Wait(() => !_accesses.Contains(other), Timeout.Infinite, "its turn");
            return;
        }

        if (++_points == PointsPerMillisecond)
        {
            _points = 0;
            threads.Wait(static () => false, milliseconds: 1, "its turn in a busy loop");
        }
        else if (Schedule is null && _switches.Decide(self, call, subject) is { } pauses)
        {
            Switch(self, collection, writes, Yield(pauses));
            _switches.Continue(self, subject);
        }
        else if (Schedule?.Reach(self, call, subject) is { } stall)
        {
            Switch(self, collection, writes, Interrupt(self, stall, call, subject));
        }
    }

    // A call through an interface may reach a type that synchronizes itself.
    private static bool IsUnsynchronized(object collection) => collection.GetType().Namespace == "System.Collections.Generic";

    private static string Describe(HostedThread self, bool writes) =>
        $"{self.Name} {(writes ? "changes" : "reads")} it{Environment.NewLine}{StackText.OfCaller()}";

    // The closures are created here, so that a point without a switch allocates nothing.
    private Action Yield(bool pauses) => () => threads.Wait(() => !pauses, pauses ? 1 : Timeout.Infinite, "its turn");

    private Action Interrupt(HostedThread self, TimeSpan stall, ThreadCall call, object? subject) =>
        () => Schedule!.Interrupt(self, stall, call, subject);

    private void Switch(HostedThread self, object? collection, bool writes, Action wait)
    {
        if (collection is null)
        {
            wait();
            return;
        }

        var access = new Access(self, collection, writes);
        _accesses.Add(access);
        wait();
        _accesses.Remove(access);

        // Reported by the thread that was switched out, because only a thread itself can capture its stack.
        if (access.Conflict is { } conflict)
        {
            string machine = process.Machine.Name;
            string stacks = $"{Describe(access.Thread, access.Writes)}\n{conflict}";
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
            if (other.Collection == collection && (writes || other.Writes) && other.Conflict is null && IsUnsynchronized(collection))
            {
                return other;
            }
        }

        return null;
    }

    private sealed class Access(HostedThread thread, object collection, bool writes)
    {
        public HostedThread Thread => thread;

        public object Collection => collection;

        public bool Writes => writes;

        /// <summary>Describes the other thread's access, if there was one.</summary>
        public string? Conflict { get; set; }
    }
}
