using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class SoakHistoryTests
{
    private const string ToVersion2 = "DROP TABLE variant; DROP TABLE change_session;";

    [Fact]
    public void A_failure_is_new_then_known_then_fixed_by_the_rule_of_three_and_new_when_it_recurs()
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
    public void The_turns_of_each_method_are_counted_apart()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        var explored = new Turn("s", "swarm", 11) { Variant = new Variant(Variant.Explore) };
        Session(database, runs: 10, fails: false).Add(1, explored, TurnResult.Empty);
        SoakHistory next = Session(database, runs: 10, fails: false).History;
        Assert.Equal([2, 1], Variant.Methods.Select(method => next.TurnsOf(new Subject("s", "swarm", method))));
    }

    [Theory]
    [InlineData(1, $"{ToVersion2} DROP TABLE probe; DROP TABLE diagnosis; DROP TABLE canary; DROP TABLE unfinished;")]
    [InlineData(2, ToVersion2)]
    [InlineData(3, "DROP TABLE change_session;")]
    [InlineData(4, "")]
    [InlineData(5, "")]
    [InlineData(7, "")]
    public void The_failures_of_an_older_file_stay_and_those_of_version_1_count_as_announced(int version, string downgrade)
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "soak.db");
        using (var old = SoakDatabase.OpenFile(path))
        {
            Session(old, runs: 10, fails: true);
            string sweep = version < 5 ? "DROP TABLE sweep;" : string.Empty;
            string build = version < 7 ? "DROP TABLE build; DROP TABLE answer;" : string.Empty;
            old.Execute($"DROP TABLE run_size; DROP TABLE explanation; {build} {sweep} {downgrade} PRAGMA user_version = {version}");
        }

        using var database = SoakDatabase.OpenFile(path);
        SoakFailure failure = Session(database, runs: 10, fails: true).History.Failures().Single();
        Assert.Equal(FailureStatus.Known, failure.Status);
        Assert.Equal(version == 1, failure.Diagnosis is not null);
    }

    [Theory]
    [InlineData("")]
    [InlineData("UPDATE failure SET name = 'unhandled.IOException'; DELETE FROM explanation; "
        + "UPDATE diagnosis SET name = 'unhandled.IOException', events = 'events'")]
    public void A_known_exception_does_not_hide_one_of_its_type_in_another_task(string downgrade)
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SoakState first = Night("send");
        first.Add(first.History.Failures().Single(), new Diagnosis("events", "picture"));
        database.Execute($"SELECT 1; {downgrade}");
        Assert.Equal(
            ["unhandled.IOException (task flush): New, ", "unhandled.IOException (task send): Known, events"],
            Night("send", "flush").History.Failures().Select(static one => $"{one.Name}: {one.Status}, {one.Diagnosis?.Events}").Order());

        SoakState Night(params string[] tasks)
        {
            SoakState state = Session(database, runs: 10, fails: false);
            state.Add(1, new Turn("s", "swarm", 11), TurnResult.Empty with { Runs = 10, Violations = [.. tasks.Select(FailureOf)] });
            return state;
        }

        static RunSummaryViolation FailureOf(string task) => new()
        {
            Class = ViolationClass.Unhandled, Name = "unhandled.IOException", Message = $"task {task} on m failed", Seed = 11, Runs = 1,
            Detail = $"task {task}",
        };
    }

    [Fact]
    public void A_failure_repeats_the_earliest_simplest_run_of_its_latest_session()
    {
        using var database = SoakDatabase.OpenFile(":memory:");

        Assert.Equal(2UL, SeedAfter(new(1, 50), new(0, 90), new(0, 90), new(0, 91), new(2, 1)));
        Assert.Equal(1UL, SeedAfter(new(3, 10), new(3, 20)));

        ulong SeedAfter(params RunSize[] sizes)
        {
            SoakState state = Session(database, runs: 10, fails: false);
            state.Add([.. sizes.Select(static (size, index) => (new Turn("s", "swarm", 1), FailedTurn((ulong)index + 1, size)))]);
            TurnResult sum = sizes.Select(static (size, index) => FailedTurn((ulong)index + 1, size)).Aggregate(static (a, b) => a.Plus(b));
            Assert.Equal((state.History.Failures().Single().Seed, sizes.Length), (sum.Violations.Single().Seed, sum.Violations[0].Runs));
            return sum.Violations[0].Seed;
        }

        static TurnResult FailedTurn(ulong seed, RunSize size) => TurnResult.Empty with
        {
            Violations = [new() { Class = ViolationClass.Safety, Name = "n", Message = "m", Seed = seed, Runs = 1, Size = size }],
        };
    }

    [Fact]
    public void A_renewed_report_keeps_its_origin_and_is_out_of_date_for_another_build()
    {
        using var database = SoakDatabase.OpenFile(":memory:");
        SoakState state = Session(database, runs: 10, fails: true);
        SoakFailure failure = state.History.Failures().Single();
        state.Add(failure, new Diagnosis("long", "page", "a commit") { Size = new(2, 90) });
        state.Renew(failure, new Diagnosis("short") { Size = new(1, 10) });

        var expected = new Diagnosis("short", string.Empty, "a commit") { Size = new(1, 10) };
        Assert.Equal(expected with { IsOfThisBuild = true }, state.History.Failures().Single().Diagnosis);
        Assert.Equal(expected, SoakState.BeginOrResume(database, "commit", "other", "options").History.Failures().Single().Diagnosis);
    }

    private static SoakState Session(SoakDatabase database, long runs, bool fails)
    {
        var violation = new RunSummaryViolation { Class = ViolationClass.Safety, Name = "n", Message = "m", Seed = 1, Runs = 1 };
        var state = SoakState.BeginOrResume(database, "commit", "build", "options");
        state.Add(0, new Turn("s", "swarm", 1), TurnResult.Empty with { Runs = runs, Violations = fails ? [violation] : [] });
        state.End();
        return state;
    }
}
