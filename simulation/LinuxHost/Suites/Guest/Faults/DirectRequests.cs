using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;

// Many tests call a mediator or a service without HTTP. The rewriter surrounds such calls in test assemblies, so this works with any
// container and mediator, and sees the arguments before the service changes them. Proxies for the services would need interfaces, and would
// change what the application resolves.
// A copy is the same call in a new scope, with copied arguments. If it has another result or other writes, the call gets single faults in
// the test's own scope instead. The test does not continue after such a trial, so its assertions cannot reveal an ignored failure.

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>
/// Treats a method that a test calls on an object of its own as a request. That begins with its first call to a server. It has ended
/// when the test resumes, makes a call from another statement, closes its database, or ends.
/// </summary>
internal sealed class DirectRequests(ObservedProcess process, HeldRequest? target)
{
    private Invocation? _open;
    private DirectApplication? _application;
    private bool _hasEnded;

    // The calls and rows of methods that a test runs together cannot be separated.
    private bool _isConcurrent;

    /// <summary>Whether the first call recurs. A loop of the test around a synchronous method looks like one request.</summary>
    public static bool MayBeLoop(IReadOnlyList<ObservedCall> calls) =>
        calls.Skip(1).Any(call => call.Name == calls[0].Name && call.Stack.SequenceEqual(calls[0].Stack));

    public void Watch()
    {
        process.Calls.Attribute = OwnerOf;
        process.Hosted.Assemblies.Sqlite.Closing = OnClosing;
        process.Session.Began += _ => _isConcurrent = false;
        process.Session.Ended += _ => End(hasFailed: false);
        process.Observer.Called += OnCall;
    }

    private int OwnerOf(IReadOnlyList<MethodBase> methods)
    {
        if (_hasEnded || !process.Session.IsInTest)
        {
            return 0;
        }

        MethodBase[] stack = [.. methods];
        int entry = Caller.Unsimulated(() => process.Code.EntryIn(stack, process.Session.Current!));
        if (entry < 0)
        {
            EndIfTestContinues(stack);
            return 0;
        }

        // After an await, the callers are not on the stack of the thread, and a method that only returns the task of another is gone.
        MethodBase[] callers = stack[(entry + 1)..];
        (Route route, string positions) =
            Caller.Unsimulated(() => (ApplicationCode.RouteOf(stack[entry]), ApplicationCode.PositionsOf(callers)));
        if (_open is null || !(positions.Length == 0 ? _open.Methods.Contains(stack[entry])
            : (route, positions) == (_open.Request.Route, _open.Positions)))
        {
            End(hasFailed: false);
            ObservedRequest request = process.Requests.Begin(route, isDirect: true);
            target?.SkipsPipeline = Caller.Unsimulated(() => ApplicationCode.HandlesMessages(stack[entry].DeclaringType!));
            _open = new Invocation(request, Begin(request), stack[..(entry + 1)], callers, positions);
        }

        return _open.Owner;
    }

    private void OnClosing()
    {
        if (_open is not null)
        {
            EndIfTestContinues([.. process.Calls.Origins.MethodsOfCaller()]);
        }
    }

    // The test itself, or its cleanup, which may delete the rows.
    private void EndIfTestContinues(MethodBase[] stack)
    {
        if (_open is { } open && Caller.Unsimulated(() =>
            process.Code.EntryIn(stack, process.Session.Current!) < 0 && ApplicationCode.BeginsInClassOf(open.Callers[^1], stack)))
        {
            End(hasFailed: false);
        }
    }

    /// <summary>Returns the owner of the request's calls.</summary>
    private int Begin(ObservedRequest request)
    {
        process.Errors.Clear();
        if (target?.Is(request) != true)
        {
            return process.Requests.NewOwner();
        }

        _application = new DirectApplication(process, target);
        return CallOwners.Request;
    }

    // A method that is suspended for the first time makes this call too, before its task has a status.
    private void OnCall(ThreadCall call, object? subject)
    {
        if (call == ThreadCall.Resume && _open is { } open && subject is Task { Status: not TaskStatus.Created } task
            && Caller.Unsimulated(() => AsyncFrame.In(task) is [var frame, ..] && open.Callers.Contains(frame.Method)))
        {
            object? awaited = Caller.Unsimulated(() => AsyncFrame.AwaitedIn(task));
            _isConcurrent |= Caller.Unsimulated(() => awaited?.GetType().Name is "WhenAllPromise" or "WhenAllPromise`1");
            End(hasFailed: awaited is Task { IsCompletedSuccessfully: false });
        }
    }

    private void End(bool hasFailed)
    {
        if (_open is not { } open)
        {
            return;
        }

        _open = null;

        // The exception of a failed task has not yet reached the test.
        RequestError? error = process.Errors.Between(open.Methods, hasFailed ? open.Methods : open.Callers);
        int status = hasFailed || error is not null ? RequestOutcome.Threw : RequestOutcome.Returned;
        if (open.Owner != CallOwners.Request)
        {
            _isConcurrent |= process.Calls.IsBusy;
            process.Requests.List(open.Owner, open.Request with { Status = status, Gaps = _isConcurrent ? [RequestGaps.Concurrent] : [] });
            return;
        }

        _hasEnded = true;
        _application!.End(status == RequestOutcome.Threw, error);
    }

    private sealed record Invocation(ObservedRequest Request, int Owner, MethodBase[] Methods, MethodBase[] Callers, string Positions);
}
