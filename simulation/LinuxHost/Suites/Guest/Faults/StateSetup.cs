using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Brings the application into a <see cref="TrialState"/>. Its methods block, and return false if they fail.</summary>
internal sealed class StateSetup(ObservedProcess process, HeldRequest held, RequestCopies copies)
{
    private const int RequestsPerLifetime = 4;

    // A day then passes in steps of two minutes.
    private const int StepsOfTime = 750;

    private static readonly TimeSpan ShortestStep = TimeSpan.FromSeconds(20);

    /// <summary>Reaches the state of a plan, and makes it the one to which the rows are restored.</summary>
    public bool Enter(TrialState state)
    {
        if (state.Kind == StateKind.BeforeStart)
        {
            return true;
        }

        if (!(state.Kind == StateKind.Later ? Age(state) : Edit(state) && Repeat(state)))
        {
            return false;
        }

        held.Background.Settle();
        process.Rows.MarkAgain();
        return true;
    }

    /// <summary>Precedes each execution. What the last one has renewed in memory cannot be restored, so it must expire again.</summary>
    public void Renew()
    {
        if (held.Plan.State is { Kind: StateKind.Later, Time: var time })
        {
            held.Background.Skip(time);
            _ = process.Rows.Restore();
        }
    }

    /// <summary>Sends the request once, and lets the time pass.</summary>
    public bool Age(TrialState state)
    {
        int requests = state.HasTraffic ? RequestsPerLifetime : 1;
        for (int sent = 0; sent < requests; sent++)
        {
            bool hasSucceeded = Statuses.IsSuccess(SendOnce().Status);
            if ((sent == 0 && !hasSucceeded) || (!state.KeepsRows && !process.Rows.Restore()))
            {
                return false;
            }

            LetPass(state.Time / requests);
        }

        return !copies.HasHostStopped;
    }

    /// <summary>Changes or copies a row, if the state has such an edit. Only an execution shows the key of that row.</summary>
    public bool Edit(TrialState state)
    {
        if (state.Table is not { } table)
        {
            return true;
        }

        RowChange? row = SendOnce().Rows.Where(one => one.Table == table && StateChoice.IsExisting(one))
            .FirstOrDefault(one => state.Column is null || one.Columns.Any(column => Moves(column, state)));
        if (!process.Rows.Restore() || row is null)
        {
            return false;
        }

        return state.Column is { } name
            ? process.Rows.SetValue(table, row.Key, name, state.Value!)
            : process.Rows.CopyRow(table, row.Key, state.Count);
    }

    public bool Repeat(TrialState state) => Caller.Unsimulated(() => state.Factors().ToArray()).Index()
        .All(one => Statuses.IsSuccess(SendRepetition(state, one.Index, one.Item)));

    /// <summary>Returns the status.</summary>
    public int SendRepetition(TrialState state, int number, int factor) =>
        copies.SendCopy(Caller.Unsimulated(() => state.Repetition(copies.Original, held.Plan.Partners, number, factor)));

    // One long pause is cheap, but a worker that keeps a session alive would miss its rounds. So a finding needs many short ones.
    private void LetPass(TimeSpan time)
    {
        int steps = held.Confirmation?.Trial is { SeeksState: true } ? (int)Math.Clamp(time / ShortestStep, 1, StepsOfTime) : 1;
        process.Servers.During(() =>
        {
            for (int step = 1; step < steps; step++)
            {
                process.Servers.Pause();
                held.Background.Jump(time / steps);
            }
        });
        held.Background.Skip(time / steps);
    }

    // A transfer changes one column in two rows, and only the debit moves toward the boundary.
    private static bool Moves(ColumnChange column, TrialState state)
    {
        return column.Name == state.Column && IsBelowOld(column.New) == IsBelowOld(state.Value);

        bool IsBelowOld(string? value) => Caller.Unsimulated(() => Values.NumberOf(value) < Values.NumberOf(column.Old));
    }

    private RequestOutcome SendOnce() => copies.Complete(new RequestTrial(Reference.Once), CallOwners.Request);
}
