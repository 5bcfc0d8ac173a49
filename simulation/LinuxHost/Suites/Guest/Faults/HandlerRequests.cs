using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Treats a test's call of a mediator, or of another service that it has resolved, as a request.</summary>
internal sealed class HandlerRequests
{
    private readonly ObservedProcess _process;
    private readonly HeldRequest? _target;
    private readonly List<ResolvedService> _services = [];
    private readonly List<Type> _forgottenTypes = [];
    private readonly List<(int Owner, ObservedRequest Request, Task? Result)> _returned = [];
    private readonly AsyncLocal<Frame?> _frame = new();

    public HandlerRequests(ObservedProcess process, HeldRequest? target)
    {
        (_process, _target) = (process, target);
        process.Session.Ended += _ => ListReturned();
    }

    public bool OnCall(ThreadCall call, object? subject)
    {
        switch (call)
        {
            case ThreadCall.AskProvider or ThreadCall.AskService when _process.Calls.Owner.Value != 0 && !EndThrownCall():
                return false;
            case ThreadCall.AskService:
                return _process.Session.IsInTest && IsResolved(subject);
            case ThreadCall.CallService when subject is object?[] values:
                var method = Caller.Unsimulated(() =>
                    (MethodInfo)MethodBase.GetMethodFromHandle((RuntimeMethodHandle)values[0]!, (RuntimeTypeHandle)values[1]!)!);
                _frame.Value = new Frame(values[2], Begin(method, values[2], values[3..]), _frame.Value);
                break;
            case ThreadCall.ServiceReturned when _frame.Value is { } frame:
                (_frame.Value, frame.HasReturned) = (frame.Outer, true);
                frame.End?.Invoke(subject);
                break;
        }

        return true;
    }

    // A synchronous method that throws does not report its end. Its code is then no longer on the stack.
    private bool EndThrownCall()
    {
        if (_frame.Value is not { HasReturned: false, Target: { } service } frame || Caller.Unsimulated(() =>
            new StackTrace().GetFrames().Any(one => one.GetMethod()?.Module.Assembly == service.GetType().Assembly)))
        {
            return false;
        }

        (_frame.Value, _process.Calls.Owner.Value) = (frame.Outer, 0);
        return true;
    }

    private Action<object?>? Begin(MethodInfo method, object? target, object?[] arguments)
    {
        if (method.Name is "GetService" or "GetRequiredService")
        {
            Type? type = arguments is [Type named] ? named : method.GetGenericArguments().FirstOrDefault();
            return instance => Remember(target, type, instance);
        }

        var call = new HandlerCall(_services.FindLast(known => known.Instance == target)!, method, arguments);
        if (Caller.Unsimulated(() => _process.Code.RouteOf(call)) is not { } route)
        {
            return null;
        }

        ObservedRequest request = _process.Requests.BeginHandler(route);
        if (_target?.Is(request) == true)
        {
            Hold(call, _target);
        }

        int owner = _process.Calls.Owner.Value = _process.Requests.NewOwner();
        return result =>
        {
            _process.Calls.Owner.Value = 0;
            object? task = result is ValueType ? Caller.Unsimulated(() => Members.Read(result, "_obj")) : result;
            _returned.Add((owner, request, task as Task));
        };
    }

    private void Remember(object? source, Type? type, object? instance)
    {
        object? provider = ResolvedService.ResolverOf(source) is not null ? source
            : ProgramObjects.Call(source, HostHooks.ScopeProvider.Name);
        if (provider is not null && type is not null && instance is not null)
        {
            if (_services.Count == CheckLimits.ResolvedServices.Max)
            {
                // The services of a fixture come first, and live longest.
                Forget(_services.Count / 2);
            }

            _services.Add(new ResolvedService(provider, type, instance));
        }
    }

    private void Forget(int index)
    {
        Type type = _services[index].Instance.GetType();
        _services.RemoveAt(index);
        if (!_forgottenTypes.Exists(known => known == type))
        {
            _forgottenTypes.Add(type);
        }
    }

    // Most forgotten services are never used again, so only a call that may be one of theirs leaves a gap.
    private bool IsResolved(object? subject)
    {
        bool isKnown = _services.Exists(known => known.Instance == subject);
        if (!isKnown && _forgottenTypes.Exists(type => type == subject?.GetType()))
        {
            NotedGaps.Add(CheckLimits.ResolvedServices.Gap);
        }

        return isKnown;
    }

    private void ListReturned()
    {
        foreach ((int owner, ObservedRequest request, Task? result) in _returned)
        {
            bool hasFailed = result is { IsCompletedSuccessfully: false };
            _process.Requests.List(owner, request with { Status = hasFailed ? RequestOutcome.Threw : RequestOutcome.Returned });
        }

        _returned.Clear();
    }

    // The threads inherit the ambient state of the test, such as its user, but not its synchronization context.
    private void Hold(HandlerCall call, HeldRequest held)
    {
        _frame.Value = null;

        // The application's own interface is resolved with its decorators.
        held.SkipsPipeline = Caller.Unsimulated(() => ApplicationCode.HandlesMessages(call.Service.Instance.GetType())
            && !(call.Service.Type.IsInterface && _process.Hosted.OwnCode.Contains(call.Service.Type)));
        _process.Session.Ended += _ => AwaitEnd();
        new Thread(() => Try(call, held), ObservedProcess.StackBytes) { Name = "trials", IsBackground = true }.Start();
        AwaitEnd();

        void AwaitEnd() => _process.Hosted.WaitUntil(static () => false, "the trials of its request");
    }

    private void Try(HandlerCall call, HeldRequest held)
    {
        _process.Calls.Owner.Value = CallWatch.Unobserved;
        if (held.Plan.IsDirect)
        {
            var application = new DirectApplication(_process, held);
            _process.Calls.Owner.Value = CallOwners.Request;
            bool hasFailed = call.Execute().Status != RequestOutcome.Returned;
            _process.Calls.Owner.Value = CallWatch.Unobserved;
            application.End(hasFailed, hasFailed ? _process.Errors.Of(CallOwners.Request) : null);
        }

        held.Execute(new RequestCopies(_process, held, SendAsync, call.Service.FindHostStopping()));
        _process.Session.Abandon();

        Task<WebAnswer> SendAsync(WebHostParts? host, RequestMessage? partner, Action enter, CancellationToken cancellation)
        {
            ResolvedService service = call.Service with { Provider = host?.Services ?? call.Service.Provider };
            return (call with { Service = service }).SendCopyAsync(enter, cancellation);
        }
    }

    private sealed record Frame(object? Target, Action<object?>? End, Frame? Outer)
    {
        public bool HasReturned { get; set; }
    }
}
