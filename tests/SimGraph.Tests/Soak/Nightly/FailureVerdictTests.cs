using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>
/// Each session has either 100 runs with one failure, or 1,000 clean runs. A failure counts as fixed after 300 clean runs.
/// </summary>
public sealed class FailureVerdictTests : IDisposable
{
    private static readonly Dictionary<string, string[]> Parents = new()
    {
        ["bad"] = ["old"], ["branch"] = ["old"], ["later"] = ["bad"], ["fix"] = ["later"], ["sibling"] = ["later"],
        ["merge"] = ["branch", "fix"],
    };

    private readonly SoakDatabase _database = SoakDatabase.OpenFile(":memory:");

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData("change bad, change bad, change bad", "New")]
    [InlineData("change bad, change later", "New")]
    [InlineData("change bad, change branch", "New")]
    [InlineData("change bad, night bad, change bad", "New")]
    [InlineData("night old, clean bad, change later, change later", "New")]
    [InlineData("change bad, night later", "Known")]
    [InlineData("change bad, night later, change fix", "Known")]
    [InlineData("night bad, change bad", "Known")]
    [InlineData("night bad, change later, change later", "Known")]
    public void A_failure_introduced_by_a_change_stays_new_for_that_change(string sessions, string status) =>
        Assert.Equal(status, $"{Play(sessions).Status}");

    [Theory]
    [InlineData("night bad, clean fix", "Fixed", 1000)]
    [InlineData("night bad, clean merge", "Fixed", 1000)]
    [InlineData("night bad, change sibling, clean fix", "Fixed", 1000)]
    [InlineData("night bad, clean old", "Unseen", 0)]
    [InlineData("night bad, clean branch", "Unseen", 0)]
    [InlineData("night bad, clean unrelated", "Unseen", 0)]
    [InlineData("night bad, clean branch, clean old, clean merge", "Fixed", 1000)]
    [InlineData("night bad, night fix, clean later", "Unseen", 0)]
    [InlineData("night bad, clean fix, night sibling", "Known", 0)]
    [InlineData("night bad, clean old, night later", "Known", 0)]
    public void Only_commits_that_follow_the_defect_can_clear_it(string sessions, string status, long cleanRuns)
    {
        SoakFailure failure = Play(sessions);
        Assert.Equal((status, cleanRuns), ($"{failure.Status}", failure.CleanRuns));
    }

    [Theory]
    [InlineData("swarm", Variant.Explore, "Unseen")]
    [InlineData("brutal", Variant.Run, "Unseen")]
    [InlineData("brutal", Variant.Explore, "Fixed")]
    public void Only_the_profile_and_method_that_showed_a_failure_can_clear_it(string profile, string method, string status)
    {
        Session("night", "bad", "brutal", Variant.Explore);
        Assert.Equal(status, $"{Session("clean", "fix", profile, method).Status}");
    }

    [Fact]
    public void A_profile_that_rarely_shows_a_failure_needs_its_own_number_of_clean_runs()
    {
        Session("night", "bad", "swarm");
        Array.ForEach(new int[9], _ => Session("night", "bad", "brutal", failedRuns: 100));
        Session("clean", "bad", "swarm", runs: 100);
        SoakFailure failure = Session("clean", "fix", "swarm", runs: 199);
        Assert.Equal((FailureStatus.Unseen, 299, 300), (failure.Status, failure.CleanRuns, failure.CleanRunsNeeded));
    }

    [Fact]
    public void A_change_stays_a_change_when_its_file_is_merged()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "shard.db");
        using (var shard = SoakDatabase.OpenFile(path))
        {
            Session("change", "bad", database: shard);
        }

        SoakState.Merge(_database, path);
        Assert.Equal(FailureStatus.New, Session("change", "bad").Status);
    }

    [Fact]
    public void A_file_from_commit_9039a12e_keeps_its_results_and_its_change_is_recognized()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "soak.db");
        File.Copy(RepositoryFiles.Find("tests", "SimGraph.Tests", "Soak", "Nightly", "change-of-9039a12e.db"), path);
        using var database = SoakDatabase.OpenFile(path);
        var state = SoakState.BeginOrResume(database, "unknown", "build", "options");
        state.MarkAsChange();
        SoakFailure old = Assert.Single(state.History.Failures());
        Assert.NotEmpty(old.Diagnosis!.Picture);
        Assert.Equal([1, 1], state.History.Sessions().Select(static session => session.Runs));

        var again = new RunSummaryViolation { Class = old.Class, Name = old.Name, Message = old.Message, Seed = old.Seed, Runs = 1 };
        state.Add(0, old.ToTurn() with { IsRepetition = true }, TurnResult.Empty with { Runs = 1, Violations = [again] });
        Assert.Equal(FailureStatus.New, Assert.Single(state.History.Failures()).Status);
    }

    private SoakFailure Play(string sessions) =>
        Array.ConvertAll(sessions.Split(", "), session => Session(session.Split(' ')[0], session.Split(' ')[1]))[^1];

    private SoakFailure Session(
        string kind, string commit, string profile = "swarm", string method = Variant.Run, long? runs = null, long failedRuns = 1,
        SoakDatabase? database = null)
    {
        var state = SoakState.BeginOrResume(database ?? _database, commit, "build", "options");
        if (kind == "change")
        {
            state.MarkAsChange();
        }

        var violation = new RunSummaryViolation { Class = ViolationClass.Safety, Name = "n", Message = "m", Seed = 1, Runs = failedRuns };
        state.Add(
            0, new Turn("s", profile, 1) { Variant = new Variant(method) },
            TurnResult.Empty with { Runs = runs ?? (kind == "clean" ? 1000 : 100), Violations = kind == "clean" ? [] : [violation] });
        state.End();
        state.History.Ancestry = new Ancestry(Parents, state.History.Revisions());
        return state.History.Failures().Single();
    }
}
