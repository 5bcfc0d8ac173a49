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

    /// <summary>Whether a report is about an exception with which .NET has rejected a mistake.</summary>
    internal bool HasMistakeIn(string report) =>
        _thrown.ToArray().Any(one => Misuse.Is(one) && report.Contains(one.Message.Split('\n')[0].Trim(), StringComparison.Ordinal));

    /// <summary>Describes the first one, or returns null.</summary>
    internal string? Describe() => First() is var (origin, exception) ? $"{origin} {FailureText.Of(exception)}" : null;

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
