using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Decides where the threads of a process are interrupted, in place of the rates of the plan.</summary>
internal interface IThreadSchedule
{
    /// <summary>The action that is noted before a thread waits.</summary>
    const string Blocks = "blocks";

    /// <summary>Called when the current thread, or the simulator, creates a thread or a work item.</summary>
    Strand Fork();

    /// <summary>Called when a thread starts or continues.</summary>
    void Continue(HostedThread self);

    /// <summary>Called before an access. Returns the argument for <see cref="Interrupt"/>, or null if the thread continues.</summary>
    TimeSpan? Reach(HostedThread self, ThreadCall call, object? subject, string? label);

    /// <summary>
    /// Called before an access that has no switch point: one through a reference, such as <c>count++</c> on a <c>ref</c> parameter, or a
    /// call such as <c>SemaphoreSlim.Wait</c>. Seeds never switch here, but a search that claims every schedule has to.
    /// </summary>
    /// <param name="self">The calling thread.</param>
    /// <param name="site">An <see cref="AccessSite"/>, or only its label.</param>
    void ReachFinePoint(HostedThread self, string? site);

    /// <summary>Lets the other threads run, and stalls the calling thread if <paramref name="stall"/> is positive.</summary>
    void Interrupt(HostedThread self, TimeSpan stall, ThreadCall? call, object? subject);

    /// <summary>Adds the second access of a collection race to the explanation.</summary>
    void Record(HostedThread self, ThreadCall call, object? subject);

    /// <summary>Gives the explanation the object of the access that the thread has just reached.</summary>
    void Locate(HostedThread self, PendingAccess access);

    void OnRace(DetectedRace race);

    /// <summary>Adds something that the calling thread does to the timeline of a described run, such as "sets a timer".</summary>
    void Note(HostedThread self, string action);
}
