using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Benchmarks;

/// <summary>Searches for a linearization of 1,000 overlapping operations by 8 clients on one register.</summary>
public class LinearizabilityBenchmarks
{
    private const int Operations = 1000;
    private const int Clients = 8;
    private readonly HistoryChecker<RegisterState, RegisterAction> _checker = new(new RegisterModel(), new JudgeLimits());
    private readonly List<Operation<RegisterAction>> _history = [];

    /// <summary>
    /// Operations take effect sequentially. Each call and return is placed around its effect, so the history is linearizable.
    /// </summary>
    [GlobalSetup]
    public void Generate()
    {
        const int Turn = 1000;
        const int HalfRound = Clients * Turn / 2;
        var random = new Random(1);
        long? value = null;
        for (int i = 0; i < Operations; i++)
        {
            RegisterAction action = random.Next(2) == 0 ? RegisterAction.Read(value) : RegisterAction.Write(random.Next(5));
            value = action.Value;
            long effect = (long)(i + Clients) * Turn;
            (long called, long returned) = (effect - random.Next(1, HalfRound), effect + random.Next(HalfRound));
            _history.Add(new Operation<RegisterAction>(i % Clients, action, called, returned));
        }
    }

    /// <summary>The history suggests no order, so the checker must search all of it.</summary>
    [Benchmark]
    public long Search()
    {
        HistoryVerdict<RegisterState, RegisterAction> verdict = _checker.Check(_history);
        Invariant.Check(verdict.Verdict == Verdict.Linearizable && verdict.Searched == 1, "the search finds an order");
        return verdict.States;
    }
}
