using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;

namespace SimGraph.Simulation.States;

/// <summary>The search of <c>simgraph states</c>, in any test framework. A pass prints what it has covered.</summary>
public static class StateTest
{
    private static readonly TimeSpan DefaultTime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan TimerMax = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    /// <summary>Visits every state of a protocol within its bounds.</summary>
    /// <param name="protocol">The protocol.</param>
    /// <param name="time">The test fails as inconclusive if states are left by then. Default 1 minute, or <c>SIMGRAPH_TIME</c>.</param>
    /// <exception cref="SimulationFailedException">There is a violation, whose shortest execution is shown, or no verdict.</exception>
    public static void Run<TState, TMessage>(Protocol<TState, TMessage> protocol, TimeSpan? time = null)
    {
        ArgumentNullException.ThrowIfNull(protocol);
        Run(UserModel.OfProtocol(protocol, new ProtocolBounds()), protocol.GetType().Name, time);
    }

    /// <summary>Visits every state of a state space.</summary>
    /// <param name="space">The state space.</param>
    /// <param name="time">The test fails as inconclusive if states are left by then. Default 1 minute, or <c>SIMGRAPH_TIME</c>.</param>
    /// <exception cref="SimulationFailedException">There is a violation, whose shortest execution is shown, or no verdict.</exception>
    public static void Run<TState, TStep>(IStateSpace<TState, TStep> space, TimeSpan? time = null)
    {
        ArgumentNullException.ThrowIfNull(space);
        Run(UserModel.OfSpace(space, new ProtocolBounds()), space.GetType().Name, time);
    }

    private static void Run(UserModel model, string name, TimeSpan? time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time ?? DefaultTime, TimeSpan.Zero, nameof(time));

        // The test is invoked only for a scenario that it also runs.
        if (ScenarioCollector.IsCollecting)
        {
            return;
        }

#pragma warning disable RS0030 // A test has a real time limit.
        TimeSpan limit = TestVariables.Read(Environment.GetEnvironmentVariable).Time ?? time ?? DefaultTime;
        using var timeout = new CancellationTokenSource(limit < TimerMax ? limit : TimerMax);
#pragma warning restore RS0030
        ModelVerdict verdict = model.Search(new StateSearchOptions(), timeout.Token);
        if (verdict.Class is not { } failure)
        {
            TestOutput.WriteLine(verdict.TextFor(name));
            return;
        }

        Violation? violation = failure == ViolationClass.Harness ? null : new(failure, "states", verdict.Summary, 0, TimeSpan.Zero);
        throw new SimulationFailedException(verdict.TextFor(name), violation, seed: null);
    }
}
