using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Workers;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class SoakHistoryTests
{
    [Fact]
    public void A_failure_is_new_then_known_then_fixed_by_the_rule_of_three_and_new_when_it_comes_back()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        Assert.Empty(Session(database, runs: 1_000_000, fails: false).History.Failures());
        (long Runs, bool Fails)[] nights = [(100, true), (100, true), (299, false), (1, false), (100, true)];
        Assert.Equal(
            [FailureStatus.New, FailureStatus.Known, FailureStatus.Unseen, FailureStatus.Fixed, FailureStatus.New],
            nights.Select(night => Session(database, night.Runs, night.Fails).History.Failures().Single().Status).ToArray());
    }

    [Fact]
    public void A_turn_that_is_stored_twice_counts_once()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SoakState state = Session(database, runs: 10, fails: false);
        state.Add(0, new Turn("s", "swarm", 1), TurnResult.Empty with { Runs = 10 });
        Assert.Equal(10, state.History.Scenarios().Single().Runs);
        Assert.Equal(11UL, state.History.NextSeed("s", "swarm", 1, 1000));
    }

    [Fact]
    public void The_failures_of_a_file_of_version_1_stay_and_are_not_announced_again()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "soak.db");
        using (var old = SoakDatabase.OpenFile(path))
        {
            Session(old, runs: 10, fails: true);
            old.Execute("DROP TABLE probe; DROP TABLE diagnosis; DROP TABLE canary; DROP TABLE unfinished; PRAGMA user_version = 1");
        }

        using var database = SoakDatabase.OpenFile(path);
        SoakFailure failure = Session(database, runs: 10, fails: true).History.Failures().Single();
        Assert.Equal(FailureStatus.Known, failure.Status);
        Assert.NotNull(failure.Diagnosis);
    }

    private static SoakState Session(SoakDatabase database, long runs, bool fails)
    {
        var violation = new RunSummaryViolation { Class = ViolationClass.Safety, Name = "n", Message = "m", Seed = 1, Runs = 1 };
        var state = SoakState.BeginOrResume(database, "commit", "options");
        state.Add(0, new Turn("s", "swarm", 1), TurnResult.Empty with { Runs = runs, Violations = fails ? [violation] : [] });
        state.End();
        return state;
    }
}
