using SimGraph.Coyote;
using SimGraph.Simulation.Testing;

namespace SimulatedTests1;

public sealed class CounterTests
{
    /// <summary>The simulator runs the server and a client, and cuts the power at a moment that the seed selects.</summary>
    [Fact]
    public void No_number_is_sent_twice() => SimulationTest.Run(new CounterScenario(), options: new() { Seeds = 200 });

    /// <summary>FsCheck stops the server at generated moments, while clients use it and something fails.</summary>
    [Fact]
    public void No_task_outlives_Stop() => StopTest.Run(_ => new CounterServer(), new()
    {
        Client = (_, token) => CounterClient.RequestAsync(token),
        Plans = 200,
    });

    /// <summary>Coyote interleaves two threads, also between two accesses to a field.</summary>
    [Fact]
    public void Threads_get_different_numbers() => CoyoteTest.Run(async _ =>
    {
        var sequence = new Sequence(saved: 0, save: number => { });
        int[] numbers = await Task.WhenAll(Task.Run(sequence.Next), Task.Run(sequence.Next));
        Assert.Distinct(numbers);
    });
}
