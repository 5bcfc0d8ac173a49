using OrdinaryLibrary;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A pass names its data races, and the code under test that no run has reached.</summary>
public sealed class CoverageTests
{
    private static readonly SimulationTestOptions Options = new() { Seeds = 4, RepeatsInNewProcess = false };

    [Fact]
    public void The_code_for_failures_comes_first()
    {
        string pass = PassOf(static () => new Relay(static () => Task.CompletedTask).SendAsync());

        // The library has a module initializer.
        Assert.Matches(
            @" 2 of \d+ methods under test ran \(\d+ %\)\. Not reached: catch \(IOException\) in Relay.SendAsync \(Relay.cs:1\d\); "
                + @"Relay.Reconnect \(Relay.cs:\d+\); Catalog\.",
            pass);
        Assert.Contains("Relay.Reconnect", File.ReadAllText(pass.Split("The whole list: ")[1]), StringComparison.Ordinal);
    }

    [Fact]
    public void What_any_run_has_reached_is_not_named()
    {
        string pass = PassOf(static () => new Relay(static () => throw new IOException()).SendAsync());

        Assert.Contains(" 3 of ", pass, StringComparison.Ordinal);
        Assert.DoesNotContain("Relay.", pass, StringComparison.Ordinal);
    }

    [Fact]
    public void A_race_that_fails_no_run_is_named_with_both_lines() => Assert.Matches(
        @"Data races that no run has turned into a failure: OrdinaryLibrary.Relay.Connections: .* at Relay.cs:\d+, and .* at Relay.cs:\d+",
        PassOf(static () =>
        {
            var relay = new Relay(static () => throw new IOException());
            return Task.WhenAll(Task.Run(relay.SendAsync), Task.Run(relay.SendAsync));
        }));

    private static string PassOf(Func<Task> program, [System.Runtime.CompilerServices.CallerMemberName] string test = "") =>
        new TimedTest(new FunctionScenario(test, Runs.OnMachine(_ => program()), Options.Network), Options, new(test)).Run(time: null);
}
