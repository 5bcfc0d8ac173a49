using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A session is written "COMMIT BUILD RUNS", and "fails" means one failure in 100 runs. So 300 clean runs fix it.</summary>
public sealed class SessionBuildTests : IDisposable
{
    private static readonly Dictionary<string, string[]> Parents = new() { ["two"] = ["one"], ["three"] = ["two"] };

    private readonly SoakDatabase _database = SoakDatabase.OpenFile(":memory:");
    private readonly TemporaryFolder _folder = new();

    private string StateFile => Path.Join(_folder.Path, "soak.db");

    public void Dispose()
    {
        _database.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("one a fails, one b 200, one b 100", "Fixed", 300)]
    [InlineData("one a fails, one b 200, one c 100", "Unseen", 100)]
    [InlineData("one a fails, two b 200, three c 100", "Unseen", 100)]
    [InlineData("one a fails, two b 200, three b 100", "Fixed", 300)]
    [InlineData("one a fails, one b 1000, one c 1", "Unseen", 1)]
    [InlineData("one a fails, two b 1000, two c 1", "Unseen", 1)]
    [InlineData("one a fails, one b 1000, two c 1", "Unseen", 1)]
    [InlineData("one a fails, two b 1000, three a 1", "Unseen", 1)]
    [InlineData("one a fails, two b 1000, three c 1", "Fixed", 1000)]
    [InlineData("one a fails, one b 1000, one c fails", "New", 0)]
    public void One_build_alone_must_have_enough_clean_runs(string sessions, string status, long cleanRuns)
    {
        SoakFailure failure = Play(sessions).History.Failures().Single();
        Assert.Equal((status, cleanRuns), ($"{failure.Status}", failure.CleanRuns));
    }

    [Fact]
    public void A_build_without_the_failure_does_not_make_it_look_rare() =>
        Assert.Equal(200, Play("one a fails, one b 200, one a fails").History.Failures().Single().RunsUntilLast);

    [Fact]
    public void A_session_keeps_its_failure_after_other_builds_have_fixed_it_and_brought_it_back()
    {
        SoakState first = Play("one a fails");
        Play("one b 1000, one c fails");
        Assert.Equal(FailureStatus.New, first.History.Failures().Single().Status);
    }

    [Fact]
    public void The_answer_of_a_check_holds_only_for_its_build()
    {
        SoakState repaired = Play("one a fails, one b 1");
        repaired.Add(repaired.History.Failures().Single(), new StoredAnswer(IsFixed: true, "evidence"));

        Assert.Equal(FailureStatus.Fixed, Play("one b 1").History.Failures().Single().Status);
        Assert.Equal(FailureStatus.Unseen, Play("one c 1").History.Failures().Single().Status);
    }

    [Theory]
    [InlineData("one a 100, one a 0", 101)]
    [InlineData("one a 100, one b 0", 1)]
    [InlineData("one a 100, one b 10, one b 0", 11)]
    [InlineData("one a 100, two b 50, two c 0", 101)]
    public void Each_build_of_a_commit_explores_the_seeds_of_that_commit(string sessions, ulong seed) =>
        Assert.Equal(seed, Play(sessions).History.NextSeed("s", "swarm", 1, 1 << 20));

    [Fact]
    public void Only_the_same_build_continues_an_unfinished_session()
    {
        string Begin(string build) => SoakState.BeginOrResume(_database, "one", build, "options").Id;

        string killed = Begin("a");
        Assert.Equal(killed, Begin("a"));
        Assert.NotEqual(killed, Begin("b"));
    }

    [Theory]
    [InlineData("b", "Fixed")]
    [InlineData("c", "Unseen")]
    public void The_runs_of_a_merged_shard_count_only_for_its_build(string build, string status)
    {
        Play("one a fails");
        using (var shard = SoakDatabase.OpenFile(StateFile))
        {
            Play("one b 200", shard);
        }

        SoakState.Merge(_database, StateFile);
        Assert.Equal(status, $"{Play($"one {build} 100").History.Failures().Single().Status}");
    }

    [Theory]
    [InlineData("two", "Unseen")]
    [InlineData("three", "Fixed")]
    public void Version_6_keeps_its_seeds_and_its_verdicts_but_its_runs_count_for_no_build(string commit, string status)
    {
        using (var old = SoakDatabase.OpenFile(StateFile))
        {
            Play("one a fails, two b 200, two c 100", old);
            old.Execute("DROP TABLE build; PRAGMA user_version = 6");
        }

        using var database = SoakDatabase.OpenFile(StateFile);
        SoakHistory history = Play($"{commit} b 0", database).History;
        Assert.Equal((status, 301UL), ($"{history.Failures().Single().Status}", history.NextSeed("s", "swarm", 1, 1 << 20)));
    }

    [Fact]
    public void A_turn_can_be_read_although_the_database_has_lost_its_session()
    {
        var state = SoakState.BeginOrResume(_database, "one", "a", "options");
        _database.Execute("DELETE FROM session; DELETE FROM build");

        state.Add(0, new Turn("s", "swarm", 1), TurnResult.Empty with { Runs = 10 });

        Assert.Equal("a", state.ReadAll().Sessions.Single().Build);
    }

    [Fact]
    public void A_block_of_several_turns_that_is_stored_again_adds_nothing()
    {
        SoakState state = Play("one a 0");
        (Turn, TurnResult) TurnOf(string test) => (new Turn("tests", test, 1), TurnResult.Empty with { Runs = 10 });

        state.Add([TurnOf("first")], block: 5);
        state.Add([TurnOf("first"), TurnOf("second")], block: 5);

        Assert.Equal(10, state.Read().Totals.Sum(static total => total.Runs));
    }

    private SoakState Play(string sessions, SoakDatabase? database = null) =>
        Array.ConvertAll(sessions.Split(", "), session => Session(session.Split(' '), database ?? _database))[^1];

    private static SoakState Session(string[] words, SoakDatabase database)
    {
        var violation = new RunSummaryViolation { Class = ViolationClass.Safety, Name = "n", Message = "m", Seed = 1, Runs = 1 };
        TurnResult result = long.TryParse(words[2], out long runs) ? TurnResult.Empty with { Runs = runs }
            : TurnResult.Empty with { Runs = 100, Violations = [violation] };
        var state = SoakState.BeginOrResume(database, words[0], words[1], "options");
        state.Add(0, new Turn("s", "swarm", state.History.NextSeed("s", "swarm", 1, 1 << 20)), result);
        state.End();
        state.History.Ancestry = new Ancestry(Parents, state.History.Revisions());
        return state;
    }
}
