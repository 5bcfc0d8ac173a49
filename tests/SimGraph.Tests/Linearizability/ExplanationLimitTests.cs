using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Explanations;
using SimGraph.Simulation.Linearizability.Models;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>An explanation that hits a limit is still correct, and states that it may not be minimal.</summary>
public sealed class ExplanationLimitTests
{
    private static readonly KeyValueModel Model = new();

    [Theory, Slow]
    [InlineData(1)]
    [InlineData(3_000)]
    [InlineData(50_000)]
    public void An_explanation_that_is_cut_off_is_correct(int steps)
    {
        int cutOff = 0;
        for (int seed = 1; seed <= 8; seed++)
        {
            List<Operation<KeyValueAction>> history = ManyClients.History(seed);
            Explanation<KeyValueState, KeyValueAction> explanation = Explain(history, new JudgeLimits { ExplanationStepsMax = steps });

            AssertIsCorrect(history, explanation);
            string text = ExplanationText.Write(explanation, Model, "line");
            Assert.Equal(!explanation.IsSmallest, text.Contains("It may not be the smallest", StringComparison.Ordinal));
            cutOff += explanation.IsSmallest ? 0 : 1;
        }

        Assert.True(cutOff > 0, "no explanation was cut off");
    }

    [Fact]
    public void An_explanation_with_no_time_budget_is_correct()
    {
        List<Operation<KeyValueAction>> history = ManyClients.History(1);
        Explanation<KeyValueState, KeyValueAction> explanation = Explain(history, new JudgeLimits { IsTimeUp = static () => true });

        Assert.False(explanation.IsSmallest);
        AssertIsCorrect(history, explanation);
    }

    private static Explanation<KeyValueState, KeyValueAction> Explain(List<Operation<KeyValueAction>> history, JudgeLimits limits)
    {
        HistoryVerdict<KeyValueState, KeyValueAction> verdict = Judge(history);
        return new HistoryChecker<KeyValueState, KeyValueAction>(Model, limits).Explain(verdict).Broken!.Explanation!;
    }

    /// <summary>
    /// Asserts that the core is not linearizable, and that the history is linearizable without the impossible response and everything after
    /// it.
    /// </summary>
    private static void AssertIsCorrect(List<Operation<KeyValueAction>> history, Explanation<KeyValueState, KeyValueAction> explanation)
    {
        string key = explanation.Break.Action.Key;
        long end = explanation.Break.ReturnedAt;
        IEnumerable<Operation<KeyValueAction>> before = history
            .Where(operation => operation.Action.Key == key && operation.CalledAt < end && operation.ReturnedAt != end)
            .Select(operation => operation.ReturnedAt < end ? operation : WithoutAnswer(operation));

        Assert.Contains(explanation.Break, explanation.Core);
        Assert.Equal(Verdict.NotLinearizable, Judge(explanation.Core).Verdict);
        Assert.Equal(Verdict.Linearizable, Judge([.. before]).Verdict);
    }

    private static Operation<KeyValueAction> WithoutAnswer(Operation<KeyValueAction> operation) =>
        operation with { Action = Model.Forget(operation.Action), ReturnedAt = Operation<KeyValueAction>.Never };

    private static HistoryVerdict<KeyValueState, KeyValueAction> Judge(IReadOnlyList<Operation<KeyValueAction>> operations) =>
        new HistoryChecker<KeyValueState, KeyValueAction>(Model, new JudgeLimits()).Judge(operations);
}
