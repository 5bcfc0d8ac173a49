// The simulator makes the call itself, with copies of the arguments. It cannot run the test's own call early, because the rest of the test
// builds the arguments of that call. Once the stop is due, new tasks and threads wait for it briefly. So the stop also meets queued work,
// without a further kind of run.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Stops an object at a <see cref="StopMoment"/>, on threads that end with the process.</summary>
internal sealed class EarlyStop
{
    // Long enough for a stop that does not wait, and shorter than the time that work gets to notice it.
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(0.5);

    // Work is held until the stop has returned, but the start or the stop may wait for that work.
    private static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(20);

    // The end of a package's tasks is not seen, so they get a fixed time to run the object's code.
    private static readonly TimeSpan PackageTime = TimeSpan.FromSeconds(10);

    private readonly IStopHarness _harness;
    private readonly StopMoment _moment;
    private readonly OwnerCalls _calls;
    private readonly StopReview _review;
    private HostedThread? _thread;
    private object? _target;
    private bool _hasHeldCallback;
    private object?[] _arguments = [];

    public EarlyStop(IStopHarness harness, StopMoment moment, OwnerCalls calls, StopReview review)
    {
        (_harness, _moment, _calls, _review) = (harness, moment, calls, review);
        harness.Starting += _ => Start(Run);
        harness.Finished += () => harness.Process.WaitUntil(() => _target is null, "the work of a stopped object");
    }

    private WorkOwner? Owner => _calls.WithNumber(_moment.Host ?? _moment.Owner);

    private string Method => _moment.Host is null ? _moment.Method : "StopAsync";

    /// <summary>Keeps the test from using the stopped object, and from stopping it a second time.</summary>
    public void BeforeCall(HostedThread self, object target, bool isStop)
    {
        if (self == _thread || _calls.Current is { IsOfHost: false } || Owner is not { IsHost: false } owner || owner.Target != target)
        {
            return;
        }

        if (_moment.Wait is null && isStop)
        {
            _target = target;
            _harness.Process.WaitUntil(static () => false, "the work of a stopped object");
        }

        // The test may continue on the stack of the work, as after a TaskCompletionSource that the work completes. Blocking the test would
        // block that work too, so the call throws instead.
        if (_target is not null && (isStop || Caller.Unsimulated(IsCalledByTest)))
        {
            _review.HasHarmedWork |= Caller.Unsimulated(() => IsCalledBack(owner));
            throw new OperationCanceledException("The simulator has already stopped this object.");
        }
    }

    /// <summary>
    /// Holds back a task or a thread that the object starts once its stop is due, as a busy machine does. Returns false for other work.
    /// </summary>
    /// <param name="begin">Lets the work begin.</param>
    public bool TryHold(Action begin)
    {
        bool isDue = _target is null && _calls.WithNumber(_moment.Owner) is { IsHost: false } owner && owner.Waits >= _moment.Wait
            && _calls.Current?.IsWithin(owner) == true;
        if (isDue)
        {
            Hold(begin, HoldTime);
        }

        return isDue;
    }

    /// <summary>Holds the work before the callback that has made the stop due, as if its thread were preempted there.</summary>
    public void OnCallback(WorkOwner owner)
    {
        if (!_hasHeldCallback && owner.Number == _moment.Owner && owner.IsCallback(_moment.Wait))
        {
            _hasHeldCallback = true;
            Caller.Threads.Suspend(HeadStart);
        }
    }

    private static void Start(ThreadStart action) => new Thread(action) { Name = "stop", IsBackground = true }.UnsafeStart();

    // The timers end with the machine.
    private void Hold(Action begin, TimeSpan left)
    {
        bool isLast = Owner is { Stops: [{ IsPending: false }, ..] } || left <= HeadStart;
        _ = _harness.Process.StartTimer(HeadStart, isLast ? begin : () => Hold(begin, left - HeadStart));
    }

    // The object's own work also looks like a call from outside if it has suppressed its execution context. Only the stack tells them
    // apart.
    private bool IsCalledByTest()
    {
        Type? test = _harness.Assembly!.GetType(_harness.Class);
        return new StackTrace().GetFrames().Select(static frame => frame.GetMethod()?.DeclaringType)
            .Any(type => (type?.DeclaringType ?? type)?.IsAssignableFrom(test) == true);
    }

    // The innermost frames of the object are those of the refused call. Further ones belong to its work, which gets the exception.
    private static bool IsCalledBack(WorkOwner owner) =>
        BlockedThreads.MethodsIn(new StackTrace()).Select(method => owner.HasCodeOf(method.DeclaringType))
            .SkipWhile(static isOfOwner => !isOfOwner).SkipWhile(static isOfOwner => isOfOwner).Contains(true);

    // Many objects are not thread-safe, so the stop waits until no other call, such as SendAsync, is pending.
    private bool IsDue() =>
        Owner is { LatestCall.IsPending: false, Stops: [] } && _calls.WithNumber(_moment.Owner)?.Waits >= _moment.Wait;

    private void Run()
    {
        Start(Stop);
        _harness.Process.WaitUntil(() => _thread is not null, "its stop to begin");
        _review.AwaitWork(timeMin: Owner is { LatestWork: null, HasWorkingPart: false } ? PackageTime : TimeSpan.Zero);
        _harness.Abandon();
    }

    private void Stop()
    {
        while (_target is null && !IsDue())
        {
            _harness.Process.WaitUntil(() => _target is not null || IsDue(), "the moment of its stop");
        }

        (_thread, _target) = (ThreadControl.Self, Owner!.Target);
        Type type = Owner.Type;
        _arguments = _moment.Host is not null ? []
            : Caller.Unsimulated(() => _moment.Arguments.Select(one => StopArguments.Read(one, _harness.Process.Assemblies)).ToArray());
        MethodInfo? method = Caller.Unsimulated(() => type.GetInterfaces().Prepend(type)
            .SelectMany(static one => one.GetMethods(Members.OfInstance))
            .FirstOrDefault(one => one.Name == Method && TakesArguments(one)));
        Invoke(method);
        if (Owner is { IsHost: true, Stops: [var stop] })
        {
            DisposeHostAfter(stop);
        }

        if (_moment.IsDoubled && Owner.Stops is [{ Call.IsPending: true } first])
        {
            Invoke(method);
            first.Second = Owner.LatestCall;
        }
    }

    // A hosted service may end its timer in Dispose instead of StopAsync, so the host is disposed as at the end of a real process.
    private void DisposeHostAfter(ObservedStop stop)
    {
        _harness.Process.WaitUntil(() => !stop.IsPending, "its host to stop");
        Invoke(Caller.Unsimulated(static () => typeof(IAsyncDisposable).GetMethod(nameof(IAsyncDisposable.DisposeAsync))));
    }

    // The arguments of a StopMoment omit cancellation tokens, except a null that the test has passed for a nullable one.
    private bool IsToken(ParameterInfo parameter, MethodInfo method) => parameter.ParameterType == typeof(CancellationToken)
        || (parameter.ParameterType == typeof(CancellationToken?) && method.GetParameters().Length > _arguments.Length);

    private bool TakesArguments(MethodInfo method)
    {
        Type[] types = [.. method.GetParameters().Where(one => !IsToken(one, method)).Select(static one => one.ParameterType)];
        return types.Length == _arguments.Length && types.Zip(_arguments).All(static pair => Accepts(pair.First, pair.Second));

        static bool Accepts(Type type, object? value) =>
            value is null ? !type.IsValueType || Nullable.GetUnderlyingType(type) is not null : type.IsInstanceOfType(value);
    }

    private void Invoke(MethodInfo? method)
    {
        int next = 0;
        object none = CancellationToken.None;
        try
        {
            method?.Invoke(_target, [.. method.GetParameters().Select(one => IsToken(one, method) ? none : _arguments[next++])]);
        }
        catch (TargetInvocationException)
        {
            // A stop that throws, as with "not started yet", does not claim that the work has ended.
        }
    }
}
