using Microsoft.Coyote.Rewriting;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Exceptions;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks;

/// <summary>The exceptions of a schedule that .NET keeps from the test, as a host or <c>System.Timers.Timer</c> does.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal sealed class HiddenFailures
{
    private readonly List<Exception> _thrown = [];
    private readonly List<BackgroundServices.Started> _services = [];

    internal void NoteThrown(Exception exception)
    {
        if (SwallowedExceptions.MayCount(exception))
        {
            _thrown.Add(exception);
        }
    }

    internal void NoteWork(object work)
    {
        if (BackgroundServices.StartedBy(work) is { } service)
        {
            _services.Add(service);
        }
    }

    /// <summary>Whether a report is about a mistake, other than one with which the test finds a result missing.</summary>
    internal bool HasMistakeIn(string report) => _thrown.ToArray().Any(one => (one is ObjectDisposedException || Misuse.Is(one))
        && report.Contains(one.Message.Split('\n')[0].Trim(), StringComparison.Ordinal) && !IsOfCheck(one));

    /// <summary>Describes the first one, or returns null.</summary>
    internal string? Describe() => First() is var (origin, exception) ? $"{origin} {FailureText.Of(exception)}" : null;

    // No check of a result calls a task or a lock wrongly.
    private static bool IsOfCheck(Exception exception)
    {
        Type? thrower = CallSites.MethodsOf(exception).Select(static method => method.DeclaringType).FirstOrDefault(static type =>
            CallSites.IsOwn(type) || type?.Namespace?.StartsWith("System.Threading", StringComparison.Ordinal) is true);
        return thrower is null || thrower.Assembly.GetReferencedAssemblies().Any(static used => TestFrameworks.MarksTests(used.Name!));
    }

    private (string Origin, Exception Exception)? First()
    {
        using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
        foreach (BackgroundServices.Started service in _services)
        {
            if (service.Failure is { } failure)
            {
                return ($"{service.Name} has failed.", failure);
            }
        }

        // The search may throw exceptions of its own.
        foreach (Exception exception in _thrown.ToArray())
        {
            if (SwallowedExceptions.SourceOf(exception) is { } source)
            {
                return ($"{source} has failed, and .NET has swallowed the exception.", exception);
            }
        }

        return null;
    }
}
