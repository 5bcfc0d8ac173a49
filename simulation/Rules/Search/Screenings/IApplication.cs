using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

// The search decides what to try, and an implementation of this interface knows how. So the search has no threads, clocks or sockets,
// and a unit test can run it against an application of a few lines.

/// <summary>A started application, in which one request of a test is held back. Each method returns when its work has ended.</summary>
internal interface IApplication
{
    /// <summary>The held request; null unless it is one of HTTP.</summary>
    RequestMessage? Request { get; }

    ApplicationStatus Status { get; }

    /// <summary>What the application and the screening leave out.</summary>
    GapLog Gaps { get; }

    IdleHost Idle { get; }

    /// <summary>Whether it can execute a trial. Any other is reported as not tried.</summary>
    bool Supports(RequestTrial trial);

    /// <summary>Lets earlier work end, reaches a state, and marks its rows. Returns false if it cannot reach that.</summary>
    /// <param name="state">Null for the state that the test has left.</param>
    bool Enter(TrialState? state);

    /// <summary>Executes a trial or a reference on copies of the request. A direct request has only one execution.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="plan">The partners, and the references so far.</param>
    TrialResult Execute(RequestTrial trial, RequestPlan plan);

    /// <summary>
    /// Enters the state of a job, and executes its one trial, with the retry and the wait that it asks for. Returns null if that state
    /// is not reached. A confirmation calls no other method.
    /// </summary>
    TrialResult? Confirm(ConfirmJob job);

    /// <summary>Returns a second trial which shows that the latest one has ended a worker, or may show it; otherwise null.</summary>
    TrialResult? FindStandstill(TrialResult latest);

    /// <summary>Call it after the references.</summary>
    StateHints ReadHints();

    /// <summary>Undoes the changes since <see cref="Enter"/>. Returns false if that fails, for example because of a leaked lock.</summary>
    bool RestoreRows();

    /// <summary>Drops the tables that the request has created, now and at each restoration. Returns whether there are any.</summary>
    bool DropCreatedTables();
}
