using Microsoft.Coyote.Random;
using SimGraph.Coyote;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>The seeds, names and threads of a test's schedules.</summary>
public sealed class SearchTests
{
    [Fact]
    public void A_test_fails_in_the_same_way_each_time() => Assert.Equal(FindRarity("rarity"), FindRarity("rarity"));

    [Fact]
    public void A_name_replaces_that_of_the_method() => Assert.Matches(@"(?s)^'a rarity' fails.*a-rarity\.trace", FindRarity("a rarity"));

    [Theory]
    [InlineData(" ")]
    [InlineData("two\nlines")]
    public void A_name_must_fit_into_a_line_of_a_trace(string name) =>
        Assert.Throws<ArgumentException>(() => new CoyoteTestOptions { Name = name });

    // An engine is replaced after 2,000 schedules.
    [Fact]
    public void A_new_engine_continues_the_seeds()
    {
        HashSet<int> draws = [];
        CoyoteTest.Run(_ => Task.FromResult(draws.Add(Generator.Create().NextInteger(int.MaxValue))), new() { Schedules = 2008 });
        Assert.Equal(2008, draws.Count);
    }

    [Fact]
    public void Tasks_share_threads_but_have_only_the_async_locals_of_their_creators()
    {
        const int Rounds = 20;
        HashSet<int> threads = [];
        CoyoteTest.Run(
            async _ =>
            {
                var local = new AsyncLocal<int> { Value = 1 };
                for (int round = 0; round < Rounds; round++)
                {
                    Task writer = Task.Run(() => local.Value = 2);
                    await Task.Run(() => Assert.Equal(1, local.Value));
                    await writer;
                    threads.Add(Environment.CurrentManagedThreadId);
                }
            },
            Failures.Few);
        Assert.InRange(threads.Count, 1, Failures.Few.Schedules * Rounds / 5);
    }

    [Fact]
    public async Task A_trace_without_a_seed_asks_to_run_the_test_again()
    {
        if (Environment.GetEnvironmentVariable(Failures.Replay) is not null)
        {
            ArgumentException refusal = Assert.Throws<ArgumentException>(static () => CoyoteTest.Run(static _ => Task.CompletedTask));
            Assert.Contains("run the test again", refusal.Message, StringComparison.Ordinal);
            return;
        }

        string file = FindRarity("unseeded").Split("simgraph repro \"")[1].Split('"')[0];
        CancellationToken token = TestContext.Current.CancellationToken;
        string[] lines = await File.ReadAllLinesAsync(file, token);
        await File.WriteAllLinesAsync(file, lines.Where(static line => !line.Contains("ScheduleSeed", StringComparison.Ordinal)), token);
        await Failures.RunAgainAsync(Failures.Replay, file);
    }

    private static string FindRarity(string name) => Assert.Throws<SimulationFailedException>(() => CoyoteTest.Run(
        static _ => Task.Run(static () => Assert.NotEqual(0, Generator.Create().NextInteger(50))), new() { Name = name })).Message;
}
