using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Lists the tasks, threads and timers that the user's code has started for an object.</summary>
internal sealed class WorkLedger(HostedProcess process, OwnCode own, IStopHarness? harness)
{
    private const int CompactionMin = 256;
    private const int StacksMax = 2000;

    private readonly List<StartedWork> _work = [];
    private readonly List<(Module Module, bool IsOwn)> _modules = [];
    private int _untilCompaction = CompactionMin;
    private int _descriptions;
    private int _resources;

    /// <summary>Null for a service.</summary>
    public IStopHarness? Harness => harness;

    /// <summary>Whether stacks need source lines. A harness runs again to describe a failure, but a service does not.</summary>
    public bool HasLines => harness is not { IsDescribed: false };

    public void AddAsyncMethod(Task method, Type code, OwnerCall call) => Add(method, code, call);

    public void AddTask(Task task, OwnerCall call) =>
        Add(task, Caller.Unsimulated(() => (Members.Read(task, "m_action") as Delegate)?.Method), call);

    /// <summary>Adds a thread, or a timer that is set.</summary>
    public void AddResource(object resource, OwnerCall call)
    {
        if (!_work.Exists(known => known.Handle == resource) && CheckLimits.ThreadsAndTimers.Allows(++_resources, NotedGaps.Add))
        {
            Add(resource, Caller.Unsimulated(() => own.CreatorIn(new StackTrace())), call);
        }
    }

    /// <summary>
    /// Returns the living work that a stop should have ended, the latest first. Call it inside <c>Caller.Unsimulated</c>.
    /// </summary>
    public StartedWork[] AliveAfter(ObservedStop stop) =>
        [.. _work.Where(work => stop.Covers(stop.Owner.IsHost ? work.HostCall : work.Call.Origin) && work.IsAlive).Reverse()];

    /// <summary>Returns the living work that a completed call has left. Call it inside <c>Caller.Unsimulated</c>.</summary>
    public StartedWork[] LeftBy(OwnerCall call) =>
        [.. _work.Where(work => (work.Call.Origin == call || work.HostCall == call) && work.IsAlive)];

    /// <summary>
    /// Returns all living work that the calls of an object have started, also the pending calls. Call it inside <c>Caller.Unsimulated</c>.
    /// </summary>
    public StartedWork[] AliveWithin(WorkOwner owner) => [.. _work.Where(work => work.Call.IsWithin(owner) && work.IsAlive)];

    /// <summary>Call it inside <c>Caller.Unsimulated</c>.</summary>
    public bool HasLivingWork(WorkOwner owner) => _work.Exists(work => work.Call.Owner == owner && work.IsAlive);

    /// <summary>Returns the module of the nearest of the user's methods on the stack.</summary>
    public Module? ModuleOfCaller() => Caller.Unsimulated(() =>
        new StackTrace().GetFrames().Select(static frame => frame.GetMethod()).FirstOrDefault(own.Contains)?.Module);

    public StartedWork? Find(Task task) => _work.FindLast(work => work.Handle == task);

    /// <summary>Returns null unless the run is described.</summary>
    /// <param name="work">The work that is being started, if any.</param>
    public StackTrace? Describe(object? work = null) =>
        harness is { IsDescribed: true } && ++_descriptions < StacksMax ? AsyncFrame.StackOfNew(work) : null;

    private void Add(object handle, MemberInfo? code, OwnerCall call)
    {
        if (code is null or MethodBase { DeclaringType: null } || !IsOwn(code))
        {
            return;
        }

        if (--_untilCompaction == 0)
        {
            Caller.Unsimulated(() => _work.RemoveAll(static known => !known.IsAlive));
            _untilCompaction = CompactionMin + _work.Count;
        }

        var work = new StartedWork(handle, code, call) { At = process.Machine.World.Now, Stack = Describe(handle) };
        if (CheckLimits.LivingWork.Allows(_work.Count + 1, NotedGaps.Add))
        {
            _work.Add(work);
        }

        if (call.Owner is { IsHost: false } owner && owner.HasCodeOf(work))
        {
            owner.LatestWork = work;
            call.Outermost.Owner?.HasWorkingPart |= call.Outermost.Owner != owner;
            if (!owner.Starts.Contains(call.Method))
            {
                owner.Starts.Add(call.Method);
            }
        }
    }

    private bool IsOwn(MemberInfo code)
    {
        if (!_modules.Exists(known => known.Module == code.Module))
        {
            _modules.Add((code.Module, Caller.Unsimulated(() => own.Contains(code))));
        }

        return _modules.Find(known => known.Module == code.Module).IsOwn;
    }
}
