using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

/// <summary>Executes the references of a screening: the request alone, and in sequence with its copy.</summary>
internal sealed class ReferenceRuns(IApplication application, RestoredTrials trials)
{
    private const int FurtherSequences = 2;

    private RequestOutcome Alone => trials.References[0].First;

    /// <summary>Returns why the request cannot have trials, or null.</summary>
    public CoverageGap? AddOwn()
    {
        if (trials.Plan.IsDirect)
        {
            trials.AddReferences([Reference.Once], partner: null);
            return null;
        }

        int databases = application.Status.Databases;
        trials.AddReferences([Reference.Once, Reference.Sequence], partner: null);

        // A request that creates a table may fail if the table exists.
        if (!trials.Repeats && application.DropCreatedTables())
        {
            trials.RepeatLastReference();
        }

        trials.AddReferences([Reference.Sequence], partner: null);
        if (trials.Plan.IsStart)
        {
            bool seedsAgain = trials.References.All(static one => one.First is { Status: RequestOutcome.Returned, Rows: [_, ..] });
            if (seedsAgain && !trials.IsDamaged && application.Status.Databases == databases)
            {
                return null;
            }

            // A host that has replaced the database has also caused all other gaps.
            application.Gaps.DiscardObserved();
            return RequestGaps.StartNotRepeated;
        }

        // Npgsql sends BEGIN with the first statement, so only a later execution shows this.
        if (ContinuesTransaction(trials.References[^1].First))
        {
            return RequestGaps.TransactionOfTest;
        }

        if (application.Status.SharesContext)
        {
            return RequestGaps.SharedContext;
        }

        RevealRandomChoices();
        return trials.Plan.State is null || trials.Repeats ? null : RequestGaps.StateNotReached;
    }

    private static bool ContinuesTransaction(RequestOutcome outcome) =>
        outcome.Calls.FirstOrDefault(static call => call is { Owner: CallOwners.Request, Protocol.IsSql: true })
            is { IsInTransaction: true };

    // A choice between two rows repeats too often by chance. A sequence that meets a rate limit is no reference.
    private void RevealRandomChoices()
    {
        for (int round = 0; round < FurtherSequences && Alone.Rows is not [] && !trials.IsDamaged; round++)
        {
            TrialResult further = trials.TryReference(Reference.Sequence, partner: null);
            if (further.First.Status == Alone.Status && further.Second?.Status == trials.References[^1].Second?.Status)
            {
                trials.Keep(further);
            }
        }
    }
}
