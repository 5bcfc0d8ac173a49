using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class SideBySideTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(20)]
    public void Results_are_returned_in_submission_order(int jobs) =>
        Assert.Equal(
            Enumerable.Range(0, 10), ParallelRunner.Run(
                [.. Enumerable.Range(0, 10).Select(place => (Func<int>)(() => place))], jobs, TimeSpan.MaxValue, static (_, _) => -1));

    [Fact]
    public void Work_that_never_ends_is_abandoned()
    {
        // The thread may start waiting after the test has ended, so it must not wait on a disposable object.
        object gate = new();
        bool hasEnded = false;
        try
        {
            string[] results = ParallelRunner.Run(
                [Endless, static () => "done"], jobs: 1, -EndlessStep.Grace,
                static (place, wasBegun) => $"{place} {(wasBegun ? "lost" : "not begun")}");
            Assert.Equal(["0 lost", "1 not begun"], results);
        }
        finally
        {
            lock (gate)
            {
                hasEnded = true;
                Monitor.PulseAll(gate);
            }
        }

        string Endless()
        {
            lock (gate)
            {
                while (!hasEnded)
                {
                    Monitor.Wait(gate);
                }
            }

            return "too late";
        }
    }
}
