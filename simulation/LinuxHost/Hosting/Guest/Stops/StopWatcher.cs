// A check after the test would miss work that ends a moment too late, and could not say which stop should have ended it. So work is judged
// at the stop of its owner. The rewriter surrounds the methods of each class that has a stop, and a call from outside puts its object into
// an AsyncLocal, which its tasks, threads and timers inherit. A stack for each task would be slow, and would name no instance.
// Work belongs to the caller until the call completes, so a returned task is never a leak. Work without an execution context has no owner.
// The simulator calls the stop itself at each wait of the undisturbed run, because delaying the work could not move a stop before an event
// that the test awaits.
//
// Limits: a test notices the separate execution context of those methods if it compares the results of ExecutionContext.Capture(). If the
// object's own work calls the stop, and the stop waits for that work for ever, the test fails without a cause. If that wait times out,
// nothing is reported. If the stop of one object calls that of another, the inner stop may return without waiting for its work only if the
// outer one may.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Checks that no work outlives the stop of its owner. It receives the calls of the program's threads.</summary>
internal sealed class StopWatcher
{
    private readonly HostedProcess _process;
    private readonly OwnerCalls _calls;
    private readonly LateActions _late;
    private readonly StopTimeouts _timeouts;
    private readonly PendingStopCalls _inside;
    private readonly StopPeers? _peers;
    private readonly EarlyStop? _early;
    private readonly List<ObservedStop> _stops = [];
    private readonly List<ObservedStop> _pending = [];
    private readonly List<OwnerCall> _hostCalls = [];
    private string _method = string.Empty;
    private bool _hasLeftWork;

    public StopWatcher(HostedProcess process, OwnCode own, AsyncLocal<object?> singleton, IStopHarness? harness)
    {
        (_process, Ledger) = (process, new WorkLedger(process, own, harness));
        _calls = new OwnerCalls(singleton, Ledger);
        _late = new LateActions(process, own, Ledger);
        _timeouts = new StopTimeouts(process, own, Ledger);
        _inside = new PendingStopCalls(_pending, _calls, _timeouts) { KeepsArguments = HasMoments };
        _peers = HasMoments ? new StopPeers(process, harness!.Moment) : null;
        Review = new StopReview(process, own, Ledger, _peers, _stops, EndStops);
        _early = harness is { Moment: { Peer: PeerFault.None } moment } ? new EarlyStop(harness, moment, _calls, Review) : null;
        process.WritingFile += OnFileWrite;
    }

    public StopReview Review { get; }

    public WorkLedger Ledger { get; }

    private bool HasMoments => Ledger.Harness is { HasMoments: true };

    private TimeSpan Now => _process.Machine.World.Now;

    /// <summary>An object that another one stops may rely on that order, so it is never stopped early.</summary>
    public StopMoment[] Moments() =>
    [
        .. _stops.Where(static stop => stop is { Call.Caller: null or { IsOfHost: true }, Owner.HasWorked: true })
            .DistinctBy(static stop => stop.Owner.Type.FullName)
            .SelectMany(static stop => stop.Moments())
            .TakeWhile(static (_, index) => CheckLimits.EarlyStops.Allows(index + 1, NotedGaps.Add)),
    ];

    public void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        if (_pending.Count > 0)
        {
            _inside.OnCall(self, call, subject, milliseconds);
        }

        switch (call)
        {
            case ThreadCall.Switch or ThreadCall.SwitchInPackage:
            case ThreadCall.ResetState or ThreadCall.ReadFlag when _stops.Count == 0:
            case ThreadCall.ChangeState when _stops.Count == 0 && !HasMoments:
                return;
            case ThreadCall.NameMethod:
                _method = (string)subject!;
                return;
            case ThreadCall.EnterObject or ThreadCall.EnterStop:
                EndStops();
                Enter(self, subject!, _method, isStop: call == ThreadCall.EnterStop);
                return;
            case ThreadCall.EnterStatic:
                _calls.EnterStatic(self, (string?)subject, _method);
                return;
            case ThreadCall.EnterPipeline:
                EnterPipeline(self, subject!);
                return;
            case ThreadCall.CreatePart when _calls.Current is null:
                NoteStranger(subject!);
                return;
            case ThreadCall.EndCallBack or ThreadCall.WriteText when _stops.Count == 0:
            case ThreadCall.PassArguments or ThreadCall.MayOnlySignal:
                return;
            case ThreadCall.ReturnResult:
                _calls.Return(self, subject);
                return;
            case ThreadCall.LeaveObject:
                _calls.Leave(self);
                break;
        }

        EndStops();
        if (call == ThreadCall.Resume && subject is Task { Status: not TaskStatus.Created } method)
        {
            // The method does not have its own context yet.
            if (_hasLeftWork && Ledger.Find(method) is { } work)
            {
                _late.OnResume(work);
            }
        }
        else if (self.Initializers == 0 && _calls.Current is { } current)
        {
            NoteWork(current, call, subject, milliseconds);
            _late.OnCall(self, current, call, subject);
        }
    }

    /// <summary>Returns the early stop that may hold back a task or a thread which the calling thread starts; usually null.</summary>
    public EarlyStop? EarlyStopOfCaller() => Caller.Process is null ? null : _early;

    /// <summary>Called on the thread that runs the entry point of an application for a test.</summary>
    public void OnMain() => _calls.EnterMain();

    public void OnThread(HostedThread thread)
    {
        bool isOfRuntime = thread.Name.StartsWith(".NET ", StringComparison.Ordinal)
            && !CoreHooks.LongRunningThread.Names.Contains(thread.Name);
        if (!isOfRuntime && Caller.Process is not null && _calls.Current is { } current)
        {
            _calls.Retain(current);
            Ledger.AddResource(thread, current);
            current.OnWait(nameof(Thread));
        }
    }

    public void OnMessage() => OnOutput("sends on a socket");

    /// <summary>Returns false if the connection must be refused.</summary>
    public bool OnConnecting(TcpSocket socket)
    {
        OnOutput("connects to a server");
        return OnSocket(socket);
    }

    private void OnOutput(string action)
    {
        EndStops();
        if (_calls.Current?.Origin is { } origin)
        {
            _late.OnEffect(origin, action);
        }
    }

    public void OnListen() => _peers?.Listener = _calls.Current;

    /// <summary>Called before a send, a receive or a connect. Returns false if a connection must be refused.</summary>
    public bool OnSocket(StreamSocket socket) =>
        _peers is null || socket is not TcpSocket tcp || _calls.Current is not { } user || _peers.OnUse(tcp, user);

    private void OnFileWrite()
    {
        EndStops();
        if (_calls.Current?.Origin is { } origin)
        {
            _late.OnFileWrite(origin);
        }
    }

    private bool IsTest(object target) => Ledger.Harness is { } tests && target.GetType().FullName == tests.Class;

    private void NoteStranger(object created)
    {
        if (!IsTest(created) && !_calls.Strangers.Contains(created.GetType()))
        {
            _calls.Strangers.Add(created.GetType());
        }
    }

    private void EnterPipeline(HostedThread self, object pipeline)
    {
        if (_calls.Enter(self, _calls.HostOf(pipeline), _method) is { } request)
        {
            EnterHost(request, isStop: false);
        }
        else if (_calls.Current?.Owner is { IsHost: true } host)
        {
            host.Pipeline ??= new WeakReference(pipeline);
        }
    }

    // Disposing a host without stopping it does not call StopAsync of its services, so their work is not expected to end.
    private void EnterHost(OwnerCall call, bool isStop)
    {
        _calls.Retain(call);
        if (call.Method == "StartAsync" && Ledger.Harness?.Assembly!.ManifestModule is { } tests)
        {
            call.Owner!.Fakes = Ledger.ModuleOfCaller() is { } starter && starter != tests ? tests : null;
        }

        if (isStop && call.Owner!.Stops is [var first])
        {
            Prolong(first, call);
        }
        else if (call.Method == "StopAsync")
        {
            Observe(new ObservedStop(call.Owner!, call, Now) { Thread = ThreadControl.Self!, Stack = Ledger.Describe() });
        }
        else if (!isStop && Ledger.Harness is not null && CheckLimits.EarlyStops.Allows(_hostCalls.Count + 1, NotedGaps.Add))
        {
            _hostCalls.Add(call);
        }
    }

    private void Enter(HostedThread self, object target, string method, bool isStop)
    {
        _early?.BeforeCall(self, target, isStop);
        if (isStop && _calls.Current is null or { IsOfHost: true })
        {
            _peers?.BeforeStop(_calls.Find(target), method);
        }

        // The disposal of a test class does not promise to end what its tests have started.
        bool isTest = _calls.Current is null && IsTest(target);
        if (_calls.Enter(self, isTest ? null : target, method) is not { } call)
        {
            return;
        }

        call.At = Now;
        if (WorkOwner.IsAHost(target))
        {
            EnterHost(call, isStop);
        }
        else if (method == ".ctor" && call.Caller is { } creator)
        {
            NoteWork(creator, ThreadCall.CreatePart, target, milliseconds: 0);
        }
        else if (method == ".ctor")
        {
            NoteStranger(target);
        }
        else if (isStop)
        {
            BeginStop(call, target);
        }
        else if (call is { Method: "StoppedAsync", Caller.IsOfHost: true, Owner.Stops: [var stop, ..] })
        {
            // An IHostedLifecycleService may await its work in this last phase of its stop.
            stop.Activity = null;
            Prolong(stop, call);
        }
        else if (call.Owner is { } owner && owner.Starts.Contains(method) && call.Caller?.IsWithin(owner) != true)
        {
            owner.Restart();
        }
    }

    private void BeginStop(OwnerCall call, object target)
    {
        // An asynchronous stop may start the first work of its object.
        if (call.Method.EndsWith("Async", StringComparison.Ordinal))
        {
            _calls.Retain(call);
        }

        if (_stops.Count >= CheckLimits.OpenStops.Max)
        {
            Caller.Unsimulated(() => _stops.RemoveAll(static stop => stop.HasEndedCleanly));
        }

        // Two stops need not wait for the work: one that the work itself calls, as when a read loop closes its connection, and a second
        // stop while the first one is pending.
        call.Owner?.WasStopped = true;
        if (call.Owner is not { } owner || call.Caller?.IsWithin(owner) == true || _pending.Exists(stop => stop.Owner == owner)
            || !CheckLimits.OpenStops.Allows(_stops.Count + 1, NotedGaps.Add))
        {
            return;
        }

        Observe(new ObservedStop(owner, call, Now)
        {
            Thread = ThreadControl.Self!,
            Stack = Ledger.Describe(),
            Outer = _inside.Find(call.Caller) is { Owner.IsHost: false } outer ? outer : null,
            Children = _calls.ChildrenOf(owner, target),
            HasPeers = _peers?.HasPeers(owner) == true,
        });
    }

    private void Prolong(ObservedStop stop, OwnerCall follower)
    {
        stop.Followers.Add(follower);
        stop.IsInForce = false;
        _pending.Remove(stop);
        _pending.Add(stop);
    }

    private void Observe(ObservedStop stop)
    {
        stop.Found = Caller.Unsimulated(() => Ledger.AliveAfter(stop));
        stop.Queued = Array.FindAll(stop.Found, static work => work.Handle is Task { Status: TaskStatus.WaitingToRun });
        Array.ForEach([stop.Owner.Stops, _stops, _pending], list => list.Add(stop));
    }

    // A continuation on the task of a stop would change the run, so its end is polled instead. That is early enough, because each action
    // of the program calls the simulator first.
    private void EndStops()
    {
        while (_pending.Find(static stop => !stop.IsPending) is { } stop)
        {
            _pending.Remove(stop);
            End(stop);
        }

        while (_hostCalls.Find(static call => !call.IsPending) is { } call)
        {
            _hostCalls.Remove(call);
            NoteMoment(call);
        }
    }

    private void NoteMoment(OwnerCall hostCall)
    {
        WorkOwner host = hostCall.Owner!;
        if (Caller.Unsimulated(() => Ledger.LeftBy(hostCall).FirstOrDefault(host.HasCodeOf)) is { } work)
        {
            host.LatestWork = work;
            host.OnWait(Caller.Unsimulated(() => work.Code.Name));
        }
    }

    private void End(ObservedStop stop)
    {
        stop.HasFailedForPeer = stop.Call.HasFailed && _peers?.IsDisturbed(stop.Owner) == true;
        stop.End(Now);
        stop.Left = Caller.Unsimulated(() => Ledger.AliveAfter(stop));
        _hasLeftWork |= stop.Left is not [];
        _timeouts.OnEnd(stop);
    }

    private void NoteWork(OwnerCall current, ThreadCall call, object? subject, int milliseconds)
    {
        if (call is ThreadCall.Resume or ThreadCall.QueueWork or ThreadCall.ScheduleTask or ThreadCall.ChangeTimer or ThreadCall.CreatePart)
        {
            _calls.Retain(current);
        }

        switch (call)
        {
            case ThreadCall.CreatePart when current.Owner is { } owner && !owner.Parts.Contains(subject!.GetType()):
                owner.Parts.Add(subject.GetType());
                break;
            case ThreadCall.Resume when subject is Task method && AsyncFrame.TypeOfNew(method) is { } code:
                Ledger.AddAsyncMethod(method, code, current);
                current.OnWait(code.Name);
                break;
            case ThreadCall.QueueWork or ThreadCall.ScheduleTask when subject is Task { Status: TaskStatus.WaitingToRun } task:
                Ledger.AddTask(task, current);
                current.OnWait(nameof(ThreadCall.QueueWork));
                break;
            case ThreadCall.ChangeTimer when IsCallbackTimer(subject!):
                Ledger.AddResource(subject!, current);
                current.OnWait(nameof(Timer));
                if (milliseconds >= 0 && current is { IsPending: true, IsOfHost: false, Owner.Stops: [.., var last] }
                    && current.Number > last.Call.Number)
                {
                    current.Owner.Restart();
                }

                break;
            case ThreadCall.ChangeState when current.Origin?.Owner is { IsHost: false } worker:
                worker.HasWorked = true;
                break;
            case ThreadCall.CallBack when current.Origin?.Owner is { IsHost: false } caller:
                caller.HasWorked = true;
                current.OnWait(WorkOwner.Callback);
                _early?.OnCallback(current.Outermost.Owner ?? caller);
                EndStops();
                break;
            case ThreadCall.ChangeTimer or ThreadCall.Sleep or ThreadCall.WaitOne or ThreadCall.WaitForPulse:
                current.OnWait($"{(int)call} {milliseconds}");
                break;
        }
    }

    // A delay or a time limit matters only if a task waits for it.
    private static bool IsCallbackTimer(object timer) => CoreLibrary.StateOfTimer(timer) is var state
        && state is not (Task or CancellationTokenSource) && state?.GetType().DeclaringType != typeof(PeriodicTimer);
}
