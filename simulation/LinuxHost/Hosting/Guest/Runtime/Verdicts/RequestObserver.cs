using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Exceptions;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Passes the diagnostic events of a hosted program to <see cref="RequestEvents"/>.</summary>
internal sealed class RequestObserver(List<EscapedException> escaped) : IObserver<object>, IObserver<KeyValuePair<string, object?>>
{
    private const string Framework = "Microsoft.AspNetCore";

    private readonly RequestEvents _events = new(escaped.Add);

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
        Caller.Unsimulated(() => _events.Examine(value.Key, value.Value));

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    private object? Subscribe(object listener)
    {
        Predicate<string> isEnabled = RequestEvents.IsWanted;
        return Members.Read(listener, "Name") as string != WebHooks.Listener.Name ? null : listener.GetType()
            .GetMethod("Subscribe", [typeof(IObserver<KeyValuePair<string, object?>>), typeof(Predicate<string>)])!
            .Invoke(listener, [this, isEnabled]);
    }
}
