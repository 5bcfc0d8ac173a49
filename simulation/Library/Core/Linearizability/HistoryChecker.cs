// Each partition is first checked against the commit order that the system reports, which takes linear time. The remaining partitions are
// searched.

using SimGraph.Simulation.Linearizability.Explanations;
using SimGraph.Simulation.Linearizability.Search;

namespace SimGraph.Simulation.Linearizability;

/// <summary>Checks histories for linearizability against a sequential model.</summary>
internal sealed class HistoryChecker<TState, TAction>(ISequentialModel<TState, TAction> model, JudgeLimits limits)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    /// <summary>Checks a history, and adds an explanation if it is not linearizable.</summary>
    public HistoryVerdict<TState, TAction> Check(IReadOnlyList<Operation<TAction>> history) => Explain(Judge(history));

    /// <summary>Checks a history without building an explanation.</summary>
    public HistoryVerdict<TState, TAction> Judge(IReadOnlyList<Operation<TAction>> history)
    {
        limits.Validate();
        IReadOnlyList<Partition<TState, TAction>> partitions = model.Split(model.WithoutUnobserved(InOrderOfCalls(history)));
        var verdicts = new PartitionVerdict<TState, TAction>[partitions.Count];
        SearchInTurns<TState, TAction>? searches = null;
        for (int i = 0; i < verdicts.Length; i++)
        {
            int number = i;
            Partition<TState, TAction> partition = partitions[i];
            bool isWitnessed = CommitOrderWitness.Explains(model, partition);
            Verdict verdict = isWitnessed ? Verdict.Linearizable : Verdict.Unknown;
            verdicts[i] = new PartitionVerdict<TState, TAction>(partition, verdict, isWitnessed, States: 0, Blocked: null);
            if (!isWitnessed)
            {
                searches ??= new SearchInTurns<TState, TAction>(model, new CheckBudget(limits));
                searches.Add(partition, result => verdicts[number] = verdicts[number] with
                {
                    Verdict = result.Verdict,
                    States = result.States,
                    Blocked = result.Verdict == Verdict.NotLinearizable ? partition.Operations[result.Blocked] : null,
                });
            }
        }

        searches?.Run();
        return new HistoryVerdict<TState, TAction>(history.Count, verdicts);
    }

    /// <summary>Adds an explanation of the non-linearizable partition to a verdict.</summary>
    public HistoryVerdict<TState, TAction> Explain(HistoryVerdict<TState, TAction> verdict)
    {
        if (verdict.Broken is not { } broken)
        {
            return verdict;
        }

        var budget = new CheckBudget(limits.ExplanationStepsMax, limits.MemoryBytesMax, limits.IsTimeUp);
        PartitionVerdict<TState, TAction> explained = broken with
        {
            Explanation = new Explainer<TState, TAction>(model, broken.Partition, budget).Explain(broken.Blocked!),
        };
        return verdict with { Partitions = [.. verdict.Partitions.Select(part => ReferenceEquals(part, broken) ? explained : part)] };
    }

    private static IReadOnlyList<Operation<TAction>> InOrderOfCalls(IReadOnlyList<Operation<TAction>> history)
    {
        bool isInOrder = true;
        long last = long.MinValue;
        foreach (Operation<TAction> operation in history)
        {
            if (operation.ReturnedAt < operation.CalledAt)
            {
                throw new ArgumentException(
                    $"an operation of client {operation.Client} ends at {operation.ReturnedAt}, before it begins at {operation.CalledAt}",
                    nameof(history));
            }

            isInOrder &= operation.CalledAt >= last;
            last = operation.CalledAt;
        }

        return isInOrder ? history : [.. history.OrderBy(static operation => operation.CalledAt)];
    }
}
