using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>One call of a stop method, and what the work of its object has done afterwards.</summary>
internal sealed class ObservedStop(WorkOwner owner, OwnerCall call, TimeSpan began)
{
    // A test that cancels a stop sooner, as with a token of 100 ms, tests the cancellation. That does not count as a timeout.
    private static readonly TimeSpan TimeoutMin = TimeSpan.FromSeconds(4.5);
    private static readonly TimeSpan TimerSlack = TimeSpan.FromMilliseconds(5);

    private readonly int _waits = owner.Waits;
    private readonly bool _followsUnwinding = owner is { HasUnwound: true, IsHost: false };

    // Stop must undo Start, but may leave a timer of the constructor to Dispose. Without a Start, it must end that timer too.
    private readonly bool _hasNoStart = owner.Starts is [".ctor"] && !Caller.Unsimulated(() =>
        owner.Type.GetMethods(Members.OfInstance).Any(static one => one.Name.Contains("Start", StringComparison.Ordinal)));

    private object?[]? _passed;
    private TimeSpan? _timeLimit;
    private bool _takesLimit;
    private bool _isCutShort;
    private bool? _hadEndedOnlyPart;

    public WorkOwner Owner => owner;

    public OwnerCall Call => call;

    public TimeSpan Began => began;

    /// <summary>A second call that the simulator has made while this one was pending.</summary>
    public OwnerCall? Second { get; set; }

    /// <summary>The stack of its call; null unless the run collects stacks for a report.</summary>
    public StackTrace? Stack { get; init; }

    /// <summary>The thread that has called it.</summary>
    public required HostedThread Thread { get; init; }

    /// <summary>Its arguments for another run; null if they cannot be copied, or if the run neither lists nor tries early stops.</summary>
    public StopArgument?[]? Arguments { get; set; }

    /// <summary>Whether its arguments are known. Any further ones are those of an overload that it calls.</summary>
    public bool HasArguments => _passed is not null;

    public CancellationToken Limit { get; private set; }

    /// <summary>Whether it takes a token or a time, and its caller has passed one without an end.</summary>
    public bool HasUnusedLimit => _takesLimit && !Limit.CanBeCanceled && !(_timeLimit >= TimeSpan.Zero);

    /// <summary>Whether its caller has chosen a time limit so short that it tests that limit.</summary>
    public bool HasShortLimit => _timeLimit >= TimeSpan.Zero && _timeLimit < TimeoutMin;

    /// <summary>The stop of another object that has called it, if any. A user relies only on the outermost stop.</summary>
    public ObservedStop? Outer { get; init; }

    /// <summary>When it and the stops that have called it had all returned; null until then.</summary>
    public TimeSpan? Returned => Outer is null || Outer.Returned < Ended ? Ended : Outer.Returned;

    /// <summary>Whether it has not waited although it can, or is part of a stop whose caller need not wait for all work.</summary>
    public bool OnlySignals =>
        this is { MayOnlySignal: true, HasWaited: false } or { Outer: { MayOnlySignal: true } or { OnlySignals: true } };

    /// <summary>Whether its class offers another way to wait for the work.</summary>
    public bool MayOnlySignal { get; set; }

    /// <summary>Whether it has blocked, or awaited something that was not complete.</summary>
    public bool HasWaited { get; set; }

    /// <summary>Whether its object had open connections when it began.</summary>
    public bool HasPeers { get; init; }

    /// <summary>Null unless it has waited in vain.</summary>
    public StopTimeout? Timeout { get; set; }

    /// <summary>Whether a wait of its own has timed out because the test keeps the work busy. It then promises nothing.</summary>
    public bool IsHeldByTest { get; set; }

    /// <summary>Whether it has thrown after a fault of its peer. It need not wait then, but its work must still end.</summary>
    public bool HasFailedForPeer { get; set; }

    /// <summary>How often it has slept, or begun a delay.</summary>
    public int Pauses { get; set; }

    /// <summary>The tasks that were queued, and had not begun, when it began.</summary>
    public StartedWork[] Queued { get; set; } = [];

    /// <summary>The later calls that count as part of it, such as the second stop and the disposal of a host.</summary>
    public List<OwnerCall> Followers { get; } = [];

    public bool IsPending => call.IsPending || Followers.Exists(static follower => follower.IsPending);

    public TimeSpan? Ended { get; private set; }

    public bool HasTimedOut { get; private set; }

    /// <summary>Whether its work must have ended. False until it has returned, after most failures, and after a new start.</summary>
    public bool IsInForce { get; set; }

    /// <summary>The work that was alive when it began.</summary>
    public StartedWork[] Found { get; set; } = [];

    /// <summary>The objects that its owner has created and keeps in its fields.</summary>
    public WorkOwner[] Children { get; init; } = [];

    /// <summary>The later stop that has ended the work which this one has left, if any.</summary>
    public ObservedStop? Successor => owner.Stops.Find(later =>
        later is { IsInForce: true, Left: [] } && later.Call.Number > call.Number && Array.Exists(later.Found, Left.Contains));

    /// <summary>The work that was alive when it returned.</summary>
    public StartedWork[] Left { get; set; } = [];

    /// <summary>The first sign that the work continues its job.</summary>
    public (StartedWork Work, StopStep Action)? Activity { get; set; }

    /// <summary>Whether its caller awaits the remaining work separately.</summary>
    public bool IsWorkAwaited { get; set; }

    /// <summary>Whether it can no longer lead to a finding. Read it inside <c>Caller.Unsimulated</c>.</summary>
    public bool HasEndedCleanly =>
        this is { Ended: not null, Activity: null, HasTimedOut: false, Timeout: null, Owner.IsHost: false }
        && !Left.Any(static work => work.IsAlive);

    /// <summary>
    /// Whether an argument may have selected a part of the work: of two equal tasks, one has ended. Read it inside
    /// <c>Caller.Unsimulated</c>.
    /// </summary>
    public bool HasEndedOnlyPart => _hadEndedOnlyPart ?? (MayHaveKey && Found.GroupBy(static work => work.Code).Any(HasPartlyEnded));

    /// <summary>Whether it has thrown an exception, or can answer "not stopped yet". Read it inside <c>Caller.Unsimulated</c>.</summary>
    public bool ReportsTimeout => call.HasFailed || call.Result is Task<bool> { IsCompletedSuccessfully: true, Result: false }
        || owner.Type.GetMethods(Members.OfInstance).Any(method => method.Name == call.Method && method.ReturnType == typeof(bool));

    public bool IsAwaited => call.Result is not null;

    /// <summary>Whether it, or a stop that has called it, returns a task, and so could wait for the work.</summary>
    public bool CanWait => IsAwaited || Outer is { CanWait: true };

    /// <summary>An object with both a stop and a disposal may keep some work between them.</summary>
    public bool IsFinal => !owner.IsDisposable || IsDisposal(call) || Followers.Exists(IsDisposal);

    public string Name => $"{StartedWork.NameOf(owner.Type)}.{call.Method}";

    public string FullName => $"{owner.Type.Namespace}.{Name}".TrimStart('.');

    private bool MayHaveKey => _passed?.Any(static argument => argument is not (null or bool or TimeSpan or CancellationToken)) == true;

    /// <summary>The work may end right after its action, so this is the moment to compare it with equal work.</summary>
    public void OnActivity(StartedWork work, StopStep action)
    {
        _hadEndedOnlyPart = Caller.Unsimulated(() => HasEndedOnlyPart);
        Activity = (work, action);
    }

    /// <summary>Receives its arguments, and then those of the overloads that it calls.</summary>
    public void OnArguments(object?[] arguments)
    {
        foreach (object? argument in arguments)
        {
            _timeLimit ??= argument as TimeSpan?;
            _takesLimit |= _passed is null && argument is TimeSpan or CancellationToken;
            Limit = !Limit.CanBeCanceled && argument is CancellationToken token ? token : Limit;
        }

        _passed ??= arguments;
    }

    /// <summary>Receives each limited wait of the stop. Its length is the caller's time limit if an argument has that value.</summary>
    public void OnLimitedWait(int milliseconds)
    {
        var length = TimeSpan.FromMilliseconds(milliseconds);
        if (_timeLimit is null && _passed is [_, ..] && Caller.Unsimulated(() => StopArguments.ContainTime(_passed, length)))
        {
            _timeLimit = length;
        }
    }

    public void End(TimeSpan now)
    {
        if (Ended is null)
        {
            _isCutShort = Limit.IsCancellationRequested || (_timeLimit >= TimeSpan.Zero && now - began >= _timeLimit - TimerSlack);
            HasTimedOut = Limit.IsCancellationRequested && now - began >= TimeoutMin;

            // A long time limit is a grace period: after StopAsync(30 s), the work must have ended. But a stop that can answer "not stopped
            // yet", as a Task<bool> can, makes no such promise.
            _isCutShort &= now - began < TimeoutMin || call.Result is null or Task<bool>;
            _isCutShort |= IsHeldByTest;
        }

        Ended = Activity is null ? now : Ended;
        bool hasSucceeded = !call.HasFailed && !call.HandsWorkOver && !_isCutShort;
        bool mustEndWork = hasSucceeded || HasTimedOut || HasFailedForPeer;
        IsInForce = mustEndWork && owner.Stops.Contains(this);
    }

    public bool Includes(OwnerCall other) => other == call || Followers.Contains(other);

    /// <summary>Whether it must end the work of a call.</summary>
    public bool Covers(OwnerCall? origin) => origin?.Owner == owner
        ? origin.Number <= call.Number && (IsFinal || _hasNoStart || origin.Method != ".ctor")
        : IsFinal && origin is { Owner.WasStopped: false } && origin.Caller?.Owner == owner && Children.Contains(origin.Owner);

    /// <summary>Identifies a finding about this stop. All applications have the same host, so there the work identifies it.</summary>
    public string PlaceOf(ObservedWork? work) => Owner.IsHost && work is not null ? $"{Name}: {work.Name}" : FullName;

    public IEnumerable<StopMoment> Moments()
    {
        IEnumerable<PeerFault> faults = IsInForce && HasPeers && !owner.IsHost ? [PeerFault.Gone, PeerFault.Silent] : [];
        return EarlyMoments().Concat(faults.Select(fault => new StopMoment(owner.Number, call.Method, Wait: null) { Peer = fault }));
    }

    private static bool IsDisposal(OwnerCall call) => call.Method is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync);

    private static bool HasPartlyEnded(IEnumerable<StartedWork> equal) =>
        equal.Any(static work => work.IsAlive) && equal.Any(static work => !work.IsAlive);

    private IEnumerable<StopMoment> EarlyMoments()
    {
        // If the test ends the work in another way, as by cancelling its token before Dispose, the object may require that order. An early
        // stop would then misuse it.
        if (!IsInForce || IsWorkAwaited || Successor is not null || (Found is [] && _followsUnwinding))
        {
            yield break;
        }

        // The part that its arguments select may not exist yet at an earlier moment.
        if (HasEndedOnlyPart)
        {
            yield break;
        }

        if (Arguments is null)
        {
            NotedGaps.Add(CheckLimits.StopArguments.Gap);
            yield break;
        }

        var asInTest = new StopMoment(owner.Number, call.Method, Wait: null) { Arguments = Arguments };
        if (Left is not [] && !owner.IsHost && Followers is [])
        {
            yield return asInTest;
        }

        // A hosted service may rely on ApplicationStopping, or on another service stopping first. So its whole host is stopped early.
        int? host = call.Caller?.Owner is { IsHost: true, Stops: [var ofHost] } && ofHost.Includes(call.Caller)
            ? ofHost.Owner.Number : null;
        for (int wait = 1; wait <= _waits && CheckLimits.WaitsOfOwner.Allows(wait, NotedGaps.Add); wait++)
        {
            // Nearly every synchronous stop leaves a callback that has begun, so that is not worth a run.
            if (IsAwaited || !owner.IsCallback(wait))
            {
                yield return asInTest with { Wait = wait, Host = host };
            }
        }

        // A disposal must tolerate further calls, and a host may be stopped both by its lifetime and by its user.
        bool mayOverlap = call.Method == nameof(IAsyncDisposable.DisposeAsync) || owner.Type.GetInterface("IHostedService") is not null;
        if (IsAwaited && Ended > began && mayOverlap && Followers is [])
        {
            yield return asInTest with { IsDoubled = true };
        }
    }
}
