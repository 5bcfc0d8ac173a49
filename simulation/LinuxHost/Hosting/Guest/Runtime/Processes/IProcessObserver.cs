using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Follows one hosted process. Unless stated otherwise, the calls arrive on the threads of that process.</summary>
internal interface IProcessObserver
{
    INetworkObserver Network { get; }

    /// <summary>Answers the calls from <see cref="ThreadCall.AskService"/> on. It may block and throw.</summary>
    Func<ThreadCall, object?, bool>? Intercept => null;

    /// <summary>Receives the action that lets a new thread or task begin, and returns true if it will call that later.</summary>
    Func<Action, bool>? HoldWork => null;

    /// <summary>Receives each call that patched code makes to the simulator, before it is answered.</summary>
    void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds);

    /// <summary>Called before a new thread begins. For the main thread, the simulator is the caller.</summary>
    void OnThread(HostedThread thread);

    void OnFailFast(string? reason, string stack) { }

    /// <summary>Returns what the process still holds. The simulator calls it after <c>Main</c> has returned.</summary>
    IReadOnlyList<LeakedResource> FindLeftovers(IEnumerable<HostedThread> started) => [];

    /// <summary>Describes the stops for which the process is waiting. The simulator calls it after the run.</summary>
    IEnumerable<string> DescribePendingStops() => [];
}
