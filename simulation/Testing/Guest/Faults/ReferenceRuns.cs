using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Executes the references of a screening: the request alone, and in sequence with its copy.</summary>
internal sealed class ReferenceRuns(RequestRun run, RestoredTrials trials)
{
    private const int FurtherSequences = 2;

    /// <summary>Whether the application's own code has read the local time during the first executions.</summary>
    public bool UsesLocalTime { get; private set; }

    private RequestOutcome Alone => run.References[0].First;

    /// <summary>Returns why the request cannot have trials, or null.</summary>
    public CoverageGap? AddOwn()
    {
        int databases = run.Rows.Databases;
        run.Session.Observer.Called += NoteLocalTime;
        trials.AddReferences([Reference.Once, Reference.Sequence], partner: null);
        run.Session.Observer.Called -= NoteLocalTime;

        // A request that creates a table may fail if the table exists.
        if (run.References is [var first, var second] && first.First.Status != second.First.Status && run.Rows.DropCreatedTables())
        {
            run.References[1] = trials.Try(second.Trial);
        }

        run.Statics.Watch();
        trials.AddReferences([Reference.Sequence], partner: null);
        if (run.Plan.IsStart)
        {
            bool seedsAgain = run.References.TrueForAll(static one => one.First is { Status: RequestOutcome.Returned, Rows: [_, ..] });
            bool isRepeated = seedsAgain && !trials.IsDamaged && run.Rows.Databases == databases;

            // A host that has replaced the database has also caused all other gaps.
            run.FrozenGaps = isRepeated ? null : [];
            return isRepeated ? null : RequestGaps.StartNotRepeated;
        }

        // Npgsql sends BEGIN with the first statement, so only a later execution shows this.
        if (ContinuesTransaction(run.References[^1].First))
        {
            return RequestGaps.TransactionOfTest;
        }

        if (run.SharedContexts.Exist)
        {
            return RequestGaps.SharedContext;
        }

        RevealRandomChoices();
        return run.Plan.State is null || trials.Repeats ? null : RequestGaps.StateNotReached;
    }

    private static bool ContinuesTransaction(RequestOutcome outcome) =>
        outcome.Calls.FirstOrDefault(static call => call is { Owner: CallOwners.Request, Protocol.IsSql: true })
            is { IsInTransaction: true };

    private void NoteLocalTime(ThreadCall call, object? subject) => UsesLocalTime |= call == ThreadCall.UseClock && subject is not null;

    // A choice between two rows repeats too often by chance. A sequence that meets a rate limit is no reference.
    private void RevealRandomChoices()
    {
        for (int round = 0; round < FurtherSequences && Alone.Rows is not [] && !trials.IsDamaged; round++)
        {
            TrialResult further = trials.TryReference(Reference.Sequence, partner: null);
            if (further.First.Status == Alone.Status && further.Second?.Status == run.References[^1].Second?.Status)
            {
                run.References.Add(further);
            }
        }
    }
}
