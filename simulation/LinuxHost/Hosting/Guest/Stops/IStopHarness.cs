using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Faults;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Code that starts and stops the checked objects, and can be run again, such as a test. A service has none.</summary>
internal interface IStopHarness
{
    /// <summary>Raised on the main thread before any code of the harness.</summary>
    event Action<Assembly>? Starting;

    /// <summary>Raised on the main thread, which may wait, before the process exits.</summary>
    event Action? Finished;

    HostedProcess Process { get; }

    /// <summary>The assembly of the harness; null until the process has started.</summary>
    Assembly? Assembly { get; }

    /// <summary>The full name of its class. The work of that class is not blamed on a stop.</summary>
    string Class { get; }

    /// <summary>Whether this run lists the moments at which an object could be stopped early, or tries one of them.</summary>
    bool HasMoments { get; }

    StopMoment? Moment { get; }

    /// <summary>Whether the findings of this run need stacks and source lines.</summary>
    bool IsDescribed { get; }

    /// <summary>Ends the process without a failure. It does not return.</summary>
    void Abandon();
}
