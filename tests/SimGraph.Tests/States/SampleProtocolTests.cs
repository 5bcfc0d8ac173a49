using Protocols.Commit;
using Protocols.Synod;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.States;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.States;

public sealed class SampleProtocolTests : IDisposable
{
    private static readonly string Sample = typeof(Paxos).Assembly.Location;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, Slow]
    [InlineData("TwoPhaseCommit", "at most 2 timeouts, 1 crash and 1 duplicate.")]
    [InlineData("Paxos --duplicates 0", "at most 2 timeouts, 1 crash and 0 duplicates.")]
    public void A_correct_protocol_passes_and_says_what_is_covered(string arguments, string bounds)
    {
        CommandRun run = Search(arguments);
        Assert.Equal(0, run.ExitCode);
        Assert.Matches(@"no violation in all [\d,]{6,} states", run.Out);
        Assert.Contains(bounds, run.Out);
    }

    [Theory, Slow]
    [InlineData("CommitOnTimeout", 2, "TwoPhaseCommit")]
    [InlineData("ForgottenDecision", 8, "TwoPhaseCommit")]
    [InlineData("StubbornProposer --crashes 0 --duplicates 0", 18, null)]
    [InlineData("ForgottenPromise --duplicates 0", 19, null)]
    public void A_classic_mistake_gives_a_shortest_script_that_replays(string arguments, int steps, string? repaired)
    {
        CommandRun run = Search(arguments);
        Assert.Equal(2, run.ExitCode);
        Assert.Contains($"violation after {steps} steps", run.Out);
        string script = Assert.Single(Directory.GetFiles(_folder.Path));
        Assert.Contains(Path.GetFileName(script), run.Out);

        CommandRun replay = States("--replay", script);
        Assert.Equal(2, replay.ExitCode);
        Assert.StartsWith(WithoutLineNumber(replay.Out), WithoutLineNumber(run.Out));

        // The repaired Paxos sends other messages, so its script ends early.
        Assert.Equal(repaired is null ? 7 : 0, States("--replay", script, "--protocol", repaired ?? "Paxos").ExitCode);
    }

    [Fact]
    public void A_mistake_in_the_recovery_needs_a_crash() => Assert.Equal(0, Search("ForgottenDecision --crashes 0").ExitCode);

    [Fact]
    public void A_limit_and_an_interrupt_are_no_pass()
    {
        Assert.Equal(7, Search("Paxos --limit 1000").ExitCode);
        var interrupted = CommandRun.Of([], new CancellationToken(canceled: true), "states", "--assembly", Sample);
        Assert.Equal(130, interrupted.ExitCode);
        Assert.Contains("inconclusive", interrupted.Out);
    }

    [Theory]
    [InlineData("--protocol Raft", "--protocol takes: CommitOnTimeout,")]
    [InlineData("--nodes 5", "--nodes: cannot be combined with --assembly")]
    [InlineData("--terms 1 --entries 1", "--terms: cannot be combined with --assembly")]
    [InlineData("--replay missing.states", "missing.states")]
    [InlineData("--replay missing.states --crashes 1", "--crashes: cannot be combined with --replay")]
    public void Wrong_options_are_refused(string arguments, string problem) => States(arguments.Split(' ')).AssertIsUsageError(problem);

    [Fact]
    public void A_unit_test_searches_with_one_call()
    {
        StateTest.Run(new TwoPhaseCommit(), RealTime.NoTimeout);
        var failure = Assert.Throws<SimulationFailedException>(() => StateTest.Run(new ForgottenDecision(), RealTime.NoTimeout));
        Assert.Equal(ViolationClass.Safety, failure.Violation?.Class);
        Assert.Contains("crash n0", failure.Message);
    }

    private static CommandRun States(params string[] arguments) => CommandRun.Of([], ["states", "--assembly", Sample, .. arguments]);

    // The line of a frame changes when the JIT optimizes its method.
    private static string WithoutLineNumber(string output) => System.Text.RegularExpressions.Regex.Replace(output, ":line [0-9]+", "");

    private CommandRun Search(string arguments) => States(["--artifacts", _folder.Path, "--protocol", .. arguments.Split(' ')]);
}
