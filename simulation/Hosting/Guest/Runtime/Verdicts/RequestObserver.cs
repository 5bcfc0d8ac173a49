using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>
/// Finds the exceptions of request handlers in the diagnostic events of ASP.NET Core, which do not depend on the program's logging.
/// </summary>
internal sealed class RequestObserver(List<EscapedException> escaped) : IObserver<object>, IObserver<KeyValuePair<string, object?>>
{
    private const string Framework = "Microsoft.AspNetCore";
    private const int ServerError = 500;

    // The unfinished requests whose exceptions the developer page has reported. It may also store them as handled.
    private readonly List<object?> _shown = [];

    /// <summary>Subscribes to the events of a process, if ASP.NET Core is among the callers.</summary>
    public static bool TryAttach(AssemblyLoadContext assemblies, List<EscapedException> escaped)
    {
        if (!new StackTrace().GetFrames().Any(static frame =>
            frame.GetMethod()?.DeclaringType?.Namespace?.StartsWith(Framework, StringComparison.Ordinal) == true))
        {
            return false;
        }

        var listeners = (IObservable<object>)assemblies.LoadFromAssemblyName(new AssemblyName("System.Diagnostics.DiagnosticSource"))
            .GetType("System.Diagnostics.DiagnosticListener", throwOnError: true)!.GetProperty("AllListeners")!.GetValue(null)!;

        // The subscription ends with the process.
        _ = listeners.Subscribe(new RequestObserver(escaped));
        return true;
    }

    void IObserver<object>.OnNext(object value) => Caller.Unsimulated(() => Subscribe(value));

    void IObserver<KeyValuePair<string, object?>>.OnNext(KeyValuePair<string, object?> value) =>
        Caller.Unsimulated(() => Examine(value.Key, value.Value));

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    private static bool IsWanted(string name) =>
        name == WebHooks.EndRequest.Name || name == WebHooks.Unhandled.Name || name == WebHooks.DeveloperPage.Name;

    private object? Subscribe(object listener)
    {
        Predicate<string> isEnabled = IsWanted;
        return Members.Read(listener, "Name") as string != WebHooks.Listener.Name ? null : listener.GetType()
            .GetMethod("Subscribe", [typeof(IObserver<KeyValuePair<string, object?>>), typeof(Predicate<string>)])!
            .Invoke(listener, [this, isEnabled]);
    }

    private bool Examine(string name, object? payload)
    {
        // An event that another subscriber has enabled arrives here too.
        object? context = IsWanted(name) ? Members.Read(payload, "httpContext") : null;
        bool isEnd = name == WebHooks.EndRequest.Name;
        if (name == WebHooks.DeveloperPage.Name)
        {
            _shown.Add(context);
        }
        else if (_shown.Remove(context) && isEnd)
        {
            return false;
        }

        if (context is null || (isEnd ? HandledIn(context) : Members.Read(payload, "exception")) is not Exception exception)
        {
            return false;
        }

        string request = $"{Members.Read(context, "Request", "Method")} {Members.Read(context, "Request", "Path", "Value")}";
        escaped.Add(new EscapedException(HostedChecks.HandlerException, $"the handler of {request}", exception)
        {
            IsCausedByClient = Members.Is(exception, WebHooks.BadRequest.Type)
                || Members.Is(exception, WebHooks.ConnectionReset.Type)
                || Members.Is(exception, WebHooks.ConnectionAborted.Type),
        });
        return true;
    }

    // An exception that UseExceptionHandler turns into a status such as 400 or 404 is the program's way to answer.
    private static object? HandledIn(object context) =>
        Members.Read(context, "Response", "StatusCode") is >= ServerError
        && Members.Read(context, "Features") is IEnumerable<KeyValuePair<Type, object>> features
            ? Members.Read(
                features.FirstOrDefault(static feature => feature.Key.Name == WebHooks.HandledError.ShortType).Value,
                WebHooks.HandledError.Name)
            : null;
}
