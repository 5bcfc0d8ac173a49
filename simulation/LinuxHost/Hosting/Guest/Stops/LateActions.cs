using System.Collections;
using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Decides whether work that runs after a stop continues its job, or only unwinds.</summary>
internal sealed class LateActions(HostedProcess process, OwnCode own, WorkLedger ledger)
{
    /// <summary>The time that work gets to clean up after it has noticed the stop. A retry after a second exceeds it.</summary>
    public static readonly TimeSpan Unwinding = TimeSpan.FromMilliseconds(50);

    private const string Callback = "invokes a callback";

    // The time that work gets to notice a stop. A loop that the cancellation wakes, for example, may still set a field on its way out.
    private static readonly TimeSpan Reaction = TimeSpan.FromMilliseconds(2);

    private readonly AsyncLocal<(WorkOwner? Owner, TimeSpan Since)> _unwinds = new();
    private readonly WorkDescriptions _text = new(process, own, ledger);

    // A value of an AsyncLocal does not reach the method that awaits the current one.
    private long _unwindingStep = -1;
    private int _examinations;

    private World World => process.Machine.World;

    public void OnCall(HostedThread self, OwnerCall current, ThreadCall call, object? subject)
    {
        if (call is ThreadCall.ChangeState or ThreadCall.ResetState)
        {
            NoteFlag(current, (string)subject!);
        }

        if (current.Origin is not { } origin)
        {
            return;
        }

        // Cleaning up also changes fields and collections, as in "_running = false". So such actions count only after the reaction time.
        ObservedStop? stop = StopOf(origin) ?? StopOf(origin.HostCall);
        bool isLate = World.Now - stop?.Returned > Reaction;
        origin.HasRaisedEvent |= call is ThreadCall.CallBack or ThreadCall.PassText && subject is not null;
        if (stop is not null)
        {
            FollowCallback(self, origin, call, subject, isLate);
        }

        if (isLate && ActionOf(call, subject) is { } action)
        {
            OnEffect(origin, action);
        }

        if (call is ThreadCall.CleanUp or ThreadCall.CreateException or ThreadCall.Rethrow
            || (call is ThreadCall.ReadFlag or ThreadCall.ResetState && IsFlag(origin, (string)subject!)))
        {
            origin.Owner?.HasUnwound = true;
            if (origin.Owner?.Stops.Count > 0 || origin.HostCall?.Owner?.Stops.Count > 0)
            {
                (_unwinds.Value, _unwindingStep) = ((origin.Owner, World.Now), World.Scheduler.Steps);
            }
        }
    }

    /// <summary>Notes an action that other objects can see.</summary>
    public void OnEffect(OwnerCall origin, string action)
    {
        bool unwinds = _unwinds.Value.Owner == origin.Owner && World.Now - _unwinds.Value.Since < Unwinding;
        if (!unwinds && _unwindingStep != World.Scheduler.Steps)
        {
            Examine(origin, action, needsOwnFrame: true);
        }
    }

    /// <summary>
    /// Notes a write to a file. Even a last flush while the work unwinds is too late, because the process may exit after the stop. The
    /// stack need not have a frame of the user, because .NET executes an asynchronous write on a thread of the pool.
    /// </summary>
    public void OnFileWrite(OwnerCall origin) => Examine(origin, "writes to a file", needsOwnFrame: false);

    public void OnResume(StartedWork work)
    {
        if (work.Call.Origin is { HasRaisedEvent: false, IsOfHost: false } origin && StopOf(origin) is { } stop
            && World.Now - stop.Returned > Reaction && Caller.Unsimulated(() => IsCallback(work)))
        {
            stop.OnActivity(work, Caller.Unsimulated(() => StepOf(work, "continues as a callback", place: null)));
        }
    }

    private static bool IsFlag(OwnerCall origin, string field) =>
        origin.Owner?.Flags.Contains(field) == true || origin.HostCall?.Owner?.Flags.Contains(field) == true;

    private static void NoteFlag(OwnerCall? call, string field)
    {
        for (; call is { IsPending: true }; call = call.Caller)
        {
            if (call.Owner is { Stops: [.., var stop], Flags: var flags } && stop.Includes(call) && !flags.Contains(field))
            {
                flags.Add(field);
            }
        }
    }

    private static string? ActionOf(ThreadCall call, object? subject) => call switch
    {
        ThreadCall.ChangeState => $"changes `{(string)subject!}`",
        ThreadCall.WriteCollection => "changes a collection",
        ThreadCall.ChangeTimer when CoreLibrary.StateOfTimer(subject!) is Task => "begins another delay",
        ThreadCall.CreateException when subject is ObjectDisposedException => "uses a disposed object",
        _ => null,
    };

    // Main may act after its host has stopped, for example to flush a log after app.Run().
    private static ObservedStop? StopOf(OwnerCall? origin) => origin is null or { IsMain: true }
        ? null
        : origin.Owner?.Stops.Find(stop =>
            stop is { IsInForce: true, Activity: null, Returned: not null, HasFailedForPeer: false } && stop.Covers(origin));

    // A delegate may deliver a result, or only write a log line. It counts as an action if it has two of three signs: it comes after the
    // reaction time, it gets more than text, and it changes something. A handler that only writes a text is a log, whatever it gets.
    private void FollowCallback(HostedThread self, OwnerCall origin, ThreadCall call, object? subject, bool isLate)
    {
        bool isInCallback = origin.CallbackThread == self;
        switch (call)
        {
            case ThreadCall.PassText when isLate && subject is Delegate { Target: IEnumerable }:
                OnEffect(origin, Callback);
                break;
            case ThreadCall.WriteText or ThreadCall.PassText when isInCallback:
                origin.IsCallbackDelivery = false;
                break;
            case ThreadCall.CallBack:
            case ThreadCall.PassText when isLate:
                (origin.CallbackThread, origin.IsCallbackDelivery) = (self, isLate && call == ThreadCall.CallBack);
                break;
            case ThreadCall.ChangeState or ThreadCall.ResetState or ThreadCall.WriteCollection when isInCallback:
                if (isLate || Caller.Unsimulated(() => IsInCodeOfUser(origin.Owner)))
                {
                    OnEffect(origin, Callback);
                }

                break;
            case ThreadCall.EndCallBack or ThreadCall.CleanUp or ThreadCall.CreateException when isInCallback:
                origin.CallbackThread = null;
                if (origin.IsCallbackDelivery)
                {
                    OnEffect(origin, Callback);
                }

                break;
        }
    }

    // A library also invokes delegates of its own, as to release a lock. Their changes count like those of any of its methods.
    private bool IsInCodeOfUser(WorkOwner? owner) => owner is null or { IsHost: true }
        || BlockedThreads.MethodsIn(new StackTrace()).FirstOrDefault(own.Contains) is not { } changing
        || changing.Module != owner.Type.Module || changing.Module == ledger.Harness?.Assembly!.ManifestModule;

    private StopStep StepOf(StartedWork work, string action, string? place) =>
        new(World.Now, $"{work.Name} {action}", place ?? _text.AwaitOf(work.Handle));

    private bool IsCallback(StartedWork work) => ledger.Harness is { } tests && work.IsCodeOf(tests.Assembly!.GetType(tests.Class));

    private void Examine(OwnerCall origin, string action, bool needsOwnFrame)
    {
        if (!origin.IsOfHost && StopOf(origin) is { } nearest)
        {
            Examine(nearest, origin, action, needsOwnFrame);
        }

        if (StopOf(origin.HostCall) is { } ofHost)
        {
            Examine(ofHost, origin, action, needsOwnFrame);
        }
    }

    private void Examine(ObservedStop stop, OwnerCall origin, string action, bool needsOwnFrame)
    {
        if (!CheckLimits.LateActions.Allows(++_examinations, NotedGaps.Add))
        {
            return;
        }

        StackTrace stack = Caller.Unsimulated(() => new StackTrace(ledger.HasLines));
        if (Caller.Unsimulated(FindWork) is { } work)
        {
            WorkOwner? caller = action == Callback && !stop.Owner.IsHost ? stop.Owner : null;
            stop.OnActivity(work, Caller.Unsimulated(() => StepOf(work, action, _text.PlaceIn(stack, caller))));
        }

        StartedWork? FindWork()
        {
            // A shared object, such as a logger, may start its worker at the first call. That worker inherits the caller's execution
            // context, but it is not the caller's work.
            StartedWork[] alive = stop.Owner.IsHost
                ? Array.FindAll(ledger.LeftBy(origin), one => one.Call.Origin == origin)
                : ledger.AliveAfter(stop);
            bool isShared = alive.Any(one => !stop.Owner.HasCodeOf(one) && !IsCallback(one) && !one.IsAwaitedByAny(alive)
                && !alive.Any(inner => stop.Owner.HasCodeOf(inner) && one.IsFunction() && inner.IsAwaitedByAny([one])));
            bool hasOwnFrame = stack.GetFrames().Any(frame => own.Contains(frame.GetMethod()));
            bool isAwaited = alive.Any(one => one.IsAwaitedOutside(alive, own));
            stop.IsWorkAwaited |= isAwaited;
            if (isShared || isAwaited || (needsOwnFrame && !hasOwnFrame))
            {
                return null;
            }

            StartedWork[] running = Array.FindAll(alive, one => BlockedThreads.MethodsIn(stack).Any(one.Runs));
            StartedWork? outermost = alive.Where(stop.Owner.HasCodeOf)
                .MinBy(one => (!running.Any(inner => inner == one || inner.IsAwaitedByAny([one])), one.IsTimer, one.IsAwaitedByAny(alive)));
            MethodBase? ofOwner = BlockedThreads.MethodsIn(stack).LastOrDefault(method => stop.Owner.HasCodeOf(method.DeclaringType));
            if (stop.Owner.IsHost)
            {
                outermost ??= Array.Find(stop.Left, one => one.IsTimer && one.Call.Origin == origin && stop.Owner.HasCodeOf(one));
                return outermost?.HostCall is null ? null : outermost;
            }

            // A package may run the object's code on a task of its own, as Rx and Dataflow do.
            return outermost ?? (ofOwner is null ? null
                : stop.Owner.LatestWork ?? new StartedWork(Task.CompletedTask, ofOwner, origin) { At = origin.At });
        }
    }
}
