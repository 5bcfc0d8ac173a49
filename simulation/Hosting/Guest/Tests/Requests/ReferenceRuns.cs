using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>Executes the references of a screening: the request alone, with its copy, and with each partner that interferes.</summary>
internal sealed class ReferenceRuns(RequestRun run, RestoredTrials trials, RequestCopies copies)
{
    private const int FurtherSequences = 2;

    /// <summary>Whether the application's own code has read the local time during the first executions.</summary>
    public bool UsesLocalTime { get; private set; }

    private RequestOutcome Alone => run.References[0].First;

    private Expectation Expected =>
        field ??= Caller.Unsimulated(() => new Expectation(run.Plan with { References = [.. run.References] }, null));

    /// <summary>Returns why the request cannot have trials, or null.</summary>
    public CoverageGap? AddOwn()
    {
        int databases = run.Rows.Databases;
        run.Session.Process.Observer!.Called += NoteLocalTime;
        trials.AddReferences([Reference.Once, Reference.Sequence], partner: null);
        run.Session.Process.Observer.Called -= NoteLocalTime;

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

    /// <summary>Returns the indexes of the partners with which the request overlaps.</summary>
    public List<int> AddPartners()
    {
        FindFreshCopy();
        List<int> partners = [];
        foreach (int index in Candidates().Where(index => run.Plan.RoleOf(index) != PartnerRole.Successor))
        {
            if (AddPartner(index))
            {
                partners.Add(index);
            }
        }

        if (run.Plan.State is null && Caller.Unsimulated(() => WorkerTrials.BacklogOf(Alone)) is { } backlog)
        {
            foreach (int? partner in ((int?[])[null, .. partners]).TakeWhile(_ => !trials.IsDamaged))
            {
                TrialResult control = trials.Try(backlog with { Partner = partner });
                if (control is { IsInjected: true, First.IsFatal: false } && control.First.Status == Alone.Status)
                {
                    run.References.Add(control);
                }
            }
        }

        return partners;
    }

    /// <summary>Returns a swap for each later request of the test that is accepted even before this one has created their row.</summary>
    public List<RequestTrial> AddSuccessors()
    {
        List<RequestTrial> swaps = [];
        foreach (int index in Candidates().Where(index => run.Plan.State is null && run.Plan.RoleOf(index) == PartnerRole.Successor))
        {
            if (AddSuccessor(index))
            {
                swaps.Add(new RequestTrial(new UndisturbedTrial()) { Partner = index, IsOfPartner = true });
            }
        }

        return swaps;
    }

    private static bool ContinuesTransaction(RequestOutcome outcome) =>
        outcome.Calls.FirstOrDefault(static call => call is { Owner: CallOwners.Request, Protocol.IsSql: true })
            is { IsInTransaction: true };

    private IEnumerable<int> Candidates() => Enumerable.Range(0, run.Plan.Partners.Count).TakeWhile(_ => !trials.IsDamaged);

    private void NoteLocalTime(ThreadCall call, object? subject) => UsesLocalTime |= call == ThreadCall.UseClock && subject is not null;

    private void FindFreshCopy()
    {
        bool isFirstScreening = run.Plan.State is null && run.Plan.Partners.All(static one => one.Role != PartnerRole.FreshCopy);
        if (!isFirstScreening || trials.IsDamaged || copies.Original is not { } request)
        {
            return;
        }

        Expectation expected = Expected;
        foreach (string[] keys in Caller.Unsimulated(() => FreshKeys.Guess(request, expected)).TakeWhile(_ => !trials.IsDamaged))
        {
            RequestOutcome both = trials.TryFreshCopy(keys);
            if (both.Status == Alone.Status && Caller.Unsimulated(() => FreshKeys.InsertsAgain(expected.Reader.Read(both), expected)))
            {
                run.FreshCopy = RequestMessage.FreshCopyOf(run.Plan.Route, keys);
                return;
            }
        }
    }

    private bool AddPartner(int index)
    {
        // Two users may meet in the memory of the host, even if they only read.
        bool isOtherUser = run.Plan.RoleOf(index) == PartnerRole.OtherUser;
        if (Alone.Rows is [] && !isOtherUser)
        {
            return false;
        }

        TrialResult before = trials.TryReference(Reference.PartnerFirst, index);
        bool isCopy = run.Plan.Partners[index].Route == run.Plan.Route && ActsAsRequest(before.First);
        bool matters = (isOtherUser || before.First.Rows is not []) && !isCopy;
        if (!matters || trials.IsDamaged || before is { Second: null } or { First.LacksGuard: true })
        {
            return false;
        }

        TrialResult after = trials.TryReference(Reference.Sequence, index);
        bool sharesWorker =
            run.Plan.RoleOf(index) == PartnerRole.FreshCopy && Caller.Unsimulated(() => LaterWork.WritesOf(Alone)) is not [];
        if (after.Second is null || !(isOtherUser || sharesWorker || Caller.Unsimulated(() => Interference.Exists(after, before))))
        {
            return false;
        }

        run.References.AddRange(after, before);
        trials.AddReferences([Reference.Sequence, Reference.PartnerFirst], index);
        return true;
    }

    // Another token may stand for the same user.
    private bool ActsAsRequest(RequestOutcome partner)
    {
        Expectation expected = Expected;
        return Caller.Unsimulated(() => expected.Reader.Read(partner).Is(expected.Once) && expected.Answers.NewsIn(partner.Answer) is []);
    }

    private bool AddSuccessor(int index)
    {
        bool createsRow = Caller.Unsimulated(() =>
            RequestValues.At(copies.Original!, run.Plan.Partners[index].Keys[0]) is { } key
                && FreshKeys.ColumnsWith(key, Alone).Any(static one => !one.IsKey));
        if (!createsRow || trials.TryReference(Reference.PartnerFirst, index).Second?.Status != Alone.Status)
        {
            return false;
        }

        trials.AddReferences([Reference.Sequence, Reference.Sequence], index);
        return true;
    }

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
