using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

// A job scheduler sends dozens of distinct statements. Every fault at each of them would take hundreds of trials, each with a wait for its
// slowest timer, and would test the package. The application can only notice that a job is not stored, is stored despite an error, or runs
// twice. Faults at three calls show that: the first and the last of the job's submission, and the receipt of its work.
/// <summary>Selects the faults for the calls of a package that keeps its work in the database.</summary>
internal sealed class SchedulerCalls
{
    private readonly Dictionary<ObservedCall, Role> _roles = new(ReferenceEqualityComparer.Instance);

    public SchedulerCalls(RequestOutcome outcome)
    {
        AddBackground(outcome);
        string[] tables =
        [
            .. outcome.Calls.Where(IsOfPackage).DistinctBy(static call => call.Name)
                .SelectMany(static call => TableNames.ReadBy(call).Concat(TableNames.WrittenBy(call))).Distinct(),
        ];
        List<ObservedCall>[] operations = [.. OperationsOf(outcome, CallOwners.Request), .. OperationsOf(outcome, CallOwners.Other)];
        foreach (List<ObservedCall> submission in operations.Where(IsSubmission))
        {
            submission[1..].ForEach(call => _roles[call] = Role.Internal);
            _roles[submission[^1]] = Role.EndOfSubmission;
        }

        bool IsSubmission(List<ObservedCall> calls) => calls is [{ Source: not null }, _, ..]
            && calls.TrueForAll(static call => call is { Author: CallAuthor.Application, Protocol.IsSql: true })
            && tables.Any(table => calls.Exists(call => TableNames.IsWritten(table, call)));
    }

    private enum Role
    {
        None,
        Internal,
        EndOfSubmission,
        Receipt,
    }

    /// <summary>Whether it is the package's first write after the user's job, with which it begins to record the job as done.</summary>
    public bool IsReceipt(ObservedCall call) => _roles.GetValueOrDefault(call) == Role.Receipt;

    /// <summary>Whether another actor may get its turn at this call.</summary>
    public bool AllowsSwitch(ObservedCall call) => !_roles.ContainsKey(call);

    public bool Allows(TrialKind kind, ObservedCall call) => _roles.GetValueOrDefault(call) switch
    {
        Role.Internal => false,
        Role.EndOfSubmission => kind.Fault == MachineFaultKind.AnswerLost,
        Role.Receipt => kind.KillsHost,
        _ => true,
    };

    private static bool IsOfPackage(ObservedCall call) => call.Author == CallAuthor.Package && Bookkeeping.Includes(call);

    /// <summary>Groups a request's calls by the statement of the user that makes them. Each round of a loop is a group.</summary>
    private static List<List<ObservedCall>> OperationsOf(RequestOutcome outcome, int owner)
    {
        List<List<ObservedCall>> operations = [];
        foreach (ObservedCall call in outcome.CallsOf(owner))
        {
            bool continues = operations is [.., [var first, ..]] && first.Name != call.Name && LinesOf(first).SequenceEqual(LinesOf(call));
            if (!continues)
            {
                operations.Add([]);
            }

            operations[^1].Add(call);
        }

        return operations;

        static IEnumerable<string?> LinesOf(ObservedCall call) =>
            call.Stack.Where(static frame => frame.File is not null).Select(static frame => frame.Place).Distinct();
    }

    private void AddBackground(RequestOutcome outcome)
    {
        // The latest call of the user's work that still lacks its receipt, or the COMMIT by which the package has ended that work.
        ObservedCall? work = null;
        foreach (ObservedCall call in outcome.CallsOf(CallOwners.Background).Where(static call => call.Author != CallAuthor.Logger))
        {
            bool isPoll = outcome.Polls.Contains(call.Name);
            if (!IsOfPackage(call))
            {
                work = isPoll ? work : call;
            }
            else if (work is not null && IsUncommitted(work))
            {
                // The package commits the user's own writes, so its calls until then get all faults.
                work = Transactions.Commits(call) ? call : work;
            }
            else
            {
                bool isReceipt = work is not null && !isPoll && TableNames.WritesTable(call);
                _roles[call] = isReceipt ? Role.Receipt : Role.Internal;
                work = isReceipt ? null : work;
            }
        }

        static bool IsUncommitted(ObservedCall call) =>
            TableNames.WritesTable(call) && call.Statements.Aggregate(call.IsInTransaction, Transactions.IsOpenAfter);
    }
}
