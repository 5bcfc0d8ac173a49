using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// Code belongs to an HTTP request if ASP.NET Core calls or awaits it. All other code of the application that runs beside the request is
// unawaited, whether a task, a thread, a timer or a queue has started it. It is noticed where an async method resumes, and at its first
// access to a field, which includes a captured variable.
//
// A request may wait for such code in a way that no stack shows, such as a TaskCompletionSource. So each hold has a time limit, and a
// wrong guess only makes the request slow.
/// <summary>Notices the code that one request does not await, and can hold it back. It watches until it is disposed.</summary>
internal sealed class UnawaitedWork : IDisposable
{
    // After this many holds have reached their time limit, nothing more is held, so that the request meets none of the usual timeouts.
    private const int ExpiredHolds = 3;

    private readonly ObservedProcess _process;
    private readonly bool _holds;
    private readonly List<Task> _started = [];
    private long _examinedStep = -1;
    private int _expired;
    private bool _hasRun;
    private bool _isDisposed;

    /// <param name="process">The process, just before it sends the request.</param>
    /// <param name="holds">Whether such code waits until this object is disposed.</param>
    public UnawaitedWork(ObservedProcess process, bool holds)
    {
        (_process, _holds) = (process, holds);
        process.Observer.Gate += OnPoint;
        process.Observer.Called += OnCall;
    }

    /// <summary>Whether such code has run, or a method that the request has started has outlived it.</summary>
    public bool Exists => _hasRun || HasOutlivedRequest;

    private bool HasOutlivedRequest => _started.Exists(static method => !method.IsCompleted) && _process.Errors.IsAfterAnswer;

    private bool IsOfRequest => _process.Calls.Owner.Value == CallOwners.Request;

    private bool IsWatching => (_holds ? _expired < ExpiredHolds : !_hasRun) && ThreadControl.Self is { Initializers: 0 };

    public void Dispose()
    {
        _isDisposed = true;
        _process.Observer.Gate -= OnPoint;
        _process.Observer.Called -= OnCall;
    }

    private static bool Serves(MethodBase method) => method.Module.ScopeName is var module
        && (module.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal) || module == "SimGraph.TestRunner.dll");

    private void OnPoint(ThreadCall call)
    {
        long step = _process.World.Scheduler.Steps;
        if (call != ThreadCall.Switch || step == _examinedStep || !IsWatching)
        {
            return;
        }

        _examinedStep = step;
        if (MayBeUnawaited(IsOfRequest) && _process.Calls.Origins.StackOfCaller().Examine(IsUnawaited))
        {
            OnUnawaited();
        }
    }

    private void OnCall(ThreadCall call, object? subject)
    {
        if (call != ThreadCall.Resume || subject is not Task task || !IsWatching)
        {
            return;
        }

        _hasRun |= HasOutlivedRequest;

        // The constructor makes this call before the task has a status.
        if (task.Status == TaskStatus.Created)
        {
            NoteStart(task);
        }
        else if (MayBeUnawaited(isOfRequest: false) && Caller.Unsimulated(() => IsUnawaited(task)))
        {
            OnUnawaited();
        }
    }

    // After the answer, the other workers of the host say nothing about this request.
    private bool MayBeUnawaited(bool isOfRequest) => _holds || isOfRequest || !_process.Errors.IsAfterAnswer;

    private void NoteStart(Task method)
    {
        if (!_holds && IsOfRequest && AsyncFrame.TypeOfNew(method) is { } type
            && Caller.Unsimulated(() => _process.Code.IsOfApplication(type)))
        {
            _started.RemoveAll(static earlier => earlier.IsCompleted);
            _started.Add(method);
        }
    }

    private bool IsUnawaited(Task resumed) =>
        AsyncFrame.In(resumed) is [var own, ..] && _process.Code.IsOfApplication(own.Type)
        && !AsyncStack.ContinuationsOf(resumed).SelectMany(AsyncFrame.In).Any(static waiting => Serves(waiting.Method));

    // Only the callers count: unawaited code may call ASP.NET Core too.
    private bool IsUnawaited(IEnumerable<MethodBase> stack)
    {
        MethodBase[] methods = [.. stack];
        int outermost = Array.FindLastIndex(methods, method => _process.Hosted.OwnCode.Contains(method.DeclaringType));
        return outermost >= 0 && _process.Code.IsOfApplication(methods[outermost].DeclaringType!) && !methods.Skip(outermost).Any(Serves);
    }

    private void OnUnawaited()
    {
        _hasRun = true;
        if (_holds)
        {
            Caller.Threads.Suspend(RequestTrial.HoldTime, () => _isDisposed);
            _expired += _isDisposed ? 0 : 1;
            _examinedStep = _process.World.Scheduler.Steps;
        }
    }
}
