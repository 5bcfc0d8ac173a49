using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Guest.Tests.Suites.Stops;

/// <summary>Stops an object at a <see cref="StopMoment"/>, on threads that end with the process.</summary>
internal sealed class EarlyStop
{
    private readonly TestSession _session;
    private readonly StopMoment _moment;
    private readonly OwnerCalls _calls;
    private readonly StopJudge _judge;
    private HostedThread? _thread;
    private object? _target;

    public EarlyStop(TestSession session, StopMoment moment, OwnerCalls calls, StopJudge judge)
    {
        (_session, _moment, _calls, _judge) = (session, moment, calls, judge);
        session.Starting += _ => Start(Run);
        session.Finished += () => session.Process.WaitUntil(() => _target is null, "the work of a stopped object");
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
            _session.Process.WaitUntil(static () => false, "the work of a stopped object");
        }

        // The test may continue on the stack of the work, as after a TaskCompletionSource that the work completes. Blocking the test would
        // block that work too, so the call throws instead.
        if (_target is not null && (isStop || Caller.Unsimulated(IsCalledByTest)))
        {
            _judge.HasRefusedCall |= !isStop;
            throw new OperationCanceledException("The simulator has already stopped this object.");
        }
    }

    private static void Start(ThreadStart action) => new Thread(action) { Name = "stop", IsBackground = true }.UnsafeStart();

    // The object's own work also looks like a call from outside if it has suppressed its execution context. Only the stack tells them
    // apart.
    private bool IsCalledByTest()
    {
        Type? test = _session.Assembly!.GetType(_session.Current!.Class);
        return new StackTrace().GetFrames().Select(static frame => frame.GetMethod()?.DeclaringType)
            .Any(type => (type?.DeclaringType ?? type)?.IsAssignableFrom(test) == true);
    }

    // Many objects are not thread-safe, so the stop waits until no other call, such as SendAsync, is pending.
    private bool IsDue() =>
        Owner is { LatestCall.IsPending: false, Stops: [] } && _calls.WithNumber(_moment.Owner)?.Waits >= _moment.Wait;

    private void Run()
    {
        Start(Stop);
        _session.Process.WaitUntil(() => _thread is not null, "its stop to begin");
        _judge.AwaitWork();
        _session.Abandon();
    }

    private void Stop()
    {
        while (_target is null && !IsDue())
        {
            _session.Process.WaitUntil(() => _target is not null || IsDue(), "the moment of its stop");
        }

        (_thread, _target) = (ThreadControl.Self, Owner!.Target);
        Type type = Owner.Type;
        MethodInfo? method = Caller.Unsimulated(() => type.GetInterfaces().Prepend(type)
            .SelectMany(static one => one.GetMethods(Members.OfInstance))
            .FirstOrDefault(one => one.Name == Method && TakesLimits(one)));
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
        _session.Process.WaitUntil(() => !stop.IsPending, "its host to stop");
        Invoke(Caller.Unsimulated(static () => typeof(IAsyncDisposable).GetMethod(nameof(IAsyncDisposable.DisposeAsync))));
    }

    private bool TakesLimits(MethodInfo method) => method.GetParameters().Select(static parameter => parameter.ParameterType)
        .Where(static type => type != typeof(CancellationToken)).SequenceEqual(_moment.TimeLimit is null ? [] : [typeof(TimeSpan)]);

    private void Invoke(MethodInfo? method)
    {
        try
        {
            method?.Invoke(
                _target, [.. method.GetParameters().Select(one => one.ParameterType == typeof(TimeSpan) ? _moment.TimeLimit : null)]);
        }
        catch (TargetInvocationException)
        {
            // A stop that throws, as with "not started yet", does not claim that the work has ended.
        }
    }
}
