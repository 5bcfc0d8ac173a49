using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Rules.Exceptions;

/// <summary>An exception that the program has left to its framework, which only logs it.</summary>
/// <param name="Check">The name of the check that judges it.</param>
/// <param name="Source">The code that threw, for reports.</param>
/// <param name="Exception">The exception.</param>
internal sealed record EscapedException(string Check, string Source, Exception Exception)
{
    /// <summary>Whether the client has sent a bad request, or has left.</summary>
    public bool IsCausedByClient { get; init; }

    /// <summary>
    /// Returns null unless a framework has caught the exception where it awaits the program. The stack trace of an exception ends at the
    /// method that has caught it.
    /// </summary>
    /// <param name="exception">The exception.</param>
    /// <param name="isOwnCancellation">Whether a background service has been cancelled although nothing has stopped it.</param>
    public static EscapedException? OfRethrown(Exception exception, bool isOwnCancellation = false)
    {
        var trace = new StackTrace(exception);
        MethodBase? frame = trace.GetFrame(trace.FrameCount - 1)?.GetMethod();
        Type? catcher = frame?.DeclaringType;

        // A method that is compiled with runtime-async has no state machine that is named after it.
        bool IsIn(LibraryHook method) => catcher?.Namespace == method.Namespace && method.IsPartOf($"{catcher.Name}<{frame!.Name}>");
        return exception switch
        {
            // A cancellation without a timeout is how a background service stops.
            _ when (isOwnCancellation || exception is not OperationCanceledException { InnerException: not TimeoutException })
                && IsIn(HostHooks.BackgroundCatcher) =>
                new(HostedChecks.BackgroundException, "a background service", exception),
            _ when IsIn(WebHooks.GrpcCatcher) && !Members.Is(exception, WebHooks.RpcException.Type) => OfCall("a gRPC method", exception),
            _ when (IsIn(WebHooks.HubCatcher) || IsIn(WebHooks.HubStreamCatcher))
                && !Members.Is(exception, WebHooks.HubException.Type) => OfCall("a hub method", exception),

            // These have no frame of the program: a missing service of a hub, and a result that cannot be serialized.
            InvalidOperationException and not ObjectDisposedException when IsIn(WebHooks.HubStartCatcher) => OfCall("a hub", exception),
            _ when (exception is NotSupportedException || Members.Is(exception, "System.Text.Json.JsonException"))
                && IsIn(WebHooks.HubWriteCatcher) => OfCall("the message of a hub", exception),

            // A Main that logs every exception then ends with exit code 0, like a job that has completed.
            _ when exception is not OperationCanceledException && Array.Exists(trace.GetFrames(), IsStartOfHost) =>
                new(HostedChecks.ServerExit, "the start of its host", exception),
            _ => IsIn(WebHooks.RequestLoop) || Members.Is(exception, WebHooks.HubException.Type) ? null : OfCallback(exception, trace),
        };
    }

    /// <summary>Returns the type of the exception, and the innermost method of the program that it has passed.</summary>
    public string Summarize()
    {
        StackFrame[] frames = new StackTrace(Exception, fNeedFileInfo: true).GetFrames();
        StackFrame? own = frames.FirstOrDefault(static frame => frame.GetFileName() is not null)
            ?? frames.FirstOrDefault(static frame =>
                frame.GetMethod()?.DeclaringType?.FullName is { } name && name.Split('.')[0] is not ("System" or "Microsoft"));
        string line = own?.GetFileName() is not { } file ? string.Empty
            : string.Create(CultureInfo.InvariantCulture, $" ({Path.GetFileName(file)}:{own.GetFileLineNumber()})");
        string place = own?.GetMethod() is { DeclaringType: not null } method ? CallSites.NameOf(method) + line : "the framework";
        return $"{Exception.GetType().Name} in {place}";
    }

    // A cancellation token wraps the exceptions of its callbacks. Only the inner exception has the frames of the program.
    private static EscapedException? OfCallback(Exception exception, StackTrace trace)
    {
        Exception thrown = (exception as AggregateException)?.InnerException ?? exception;
        MethodBase? caller = trace.GetFrames().Select(static frame => frame.GetMethod()).LastOrDefault(static method =>
            CallSites.IsOwn(method?.DeclaringType) || IsOf(method, HostHooks.Lifetime)
            || Array.Exists(WebHooks.ConnectionCallers, hook => IsOf(method, hook)));
        if (caller is null || CallSites.IsOwn(caller.DeclaringType) || new StackTrace(thrown).GetFrames()
            .Select(static frame => frame.GetMethod()).FirstOrDefault(static one => CallSites.IsOwn(one?.DeclaringType)) is not { } own)
        {
            return null;
        }

        return OfCall($"the callback {CallSites.NameOf(own)}", thrown);
    }

    private static bool IsOf(MethodBase? method, LibraryHook type) =>
        $"{method?.DeclaringType?.FullName}+".StartsWith($"{type.Type}+", StringComparison.Ordinal);

    private static bool IsStartOfHost(StackFrame frame)
    {
        LibraryHook start = HostHooks.Start;
        if (frame.GetMethod() is not { DeclaringType: { } type } method || type.Namespace != start.Namespace)
        {
            return false;
        }

        // With runtime-async, the frame is the method itself instead of its state machine.
        bool isStateMachine = type.Name.StartsWith($"<{start.Name}>", StringComparison.Ordinal);
        return isStateMachine || (type.FullName == start.Type && method.Name == start.Name);
    }

    // These frameworks do not reveal whether the client has cancelled the call, so the exceptions that a cancellation causes are tolerated.
    private static EscapedException OfCall(string source, Exception exception) => new(HostedChecks.HandlerException, source, exception)
    {
        IsCausedByClient = exception is OperationCanceledException { InnerException: not TimeoutException }
            || Members.Is(exception, WebHooks.ConnectionReset.Type)
            || (exception is IOException or InvalidOperationException
                && exception.Source is "Grpc.AspNetCore.Server" or "Microsoft.AspNetCore.Server.Kestrel.Core" or "System.IO.Pipelines"),
    };
}
