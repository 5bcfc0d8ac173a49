using System.Xml.Linq;
using SimGraph.Soak.Nightly.State;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>Runs sessions as real processes. The first turn always runs seed 1, however slow the machine is.</summary>
public sealed class SoakCommandTests : IDisposable
{
    private readonly SoakProject _project = new();

    public void Dispose() => _project.Dispose();

    [Fact, Nightly("commands")]
    public async Task A_new_failure_is_announced_once_and_is_known_after_a_merge()
    {
        _project.Write("1.defect", "lost");
        string[] announce = ["--on-new", "echo \"$SIMGRAPH_FAILURE\" >> told"];
        Assert.Contains(
            "Failures: 1 new, 0 known", await _project.SoakAsync(2, [.. announce, "--html", "h", "--markdown", "m", "--junit", "j"]));
        Assert.DoesNotContain("<script", _project.Read("h"));
        Assert.All(["&lt;script&gt;", "&lt;canvas", "test.never"], part => Assert.Contains(part, _project.Read("h")));
        Assert.All(_project.Read("m").Split('\n').Where(line => line.Contains("<script")), line => Assert.StartsWith("    ", line));
        Assert.Equal("test.lost", XElement.Parse(_project.Read("j")).Descendants("failure").Single().Attribute("type")!.Value);

        string[] other = [.. announce, "--state", "other.db", "--merge", "soak.db"];
        Assert.Matches(
            "(?s)new sessions: 1.*from 1099511627777:.*0 new, 1 known", await _project.SoakAsync(2, [.. other, "--shard", "2/3"]));
        Assert.Matches("(?s)new sessions: 0.*0 new, 1 known", await _project.SoakAsync(0, [.. other, "--change"]));
        Assert.Equal("files: test.lost\n", _project.Read("told"));
    }

    [Fact, Nightly("commands")]
    public async Task A_change_fails_on_each_attempt_until_a_commit_repairs_it()
    {
        // The first seed of a change is even.
        await _project.CommitAsync("plant", "for digit in 0 2 4 6 8; do echo lost > $digit.defect; done");
        Assert.Contains("1 new, 0 known", await _project.SoakAsync(2, "--change", "--on-new", "echo once >> announced"));
        Assert.Contains("1 new, 0 known", await _project.SoakAsync(2, "--change", "--on-new", "echo twice >> announced"));
        Assert.Equal("once\n", _project.Read("announced"));
        await _project.CommitAsync("extend", "true");
        Assert.Contains("1 new, 0 known", await _project.SoakAsync(2, "--change"));
        await _project.CommitAsync("repair", "rm *.defect");
        Assert.Contains("0 new, 0 known", await _project.SoakAsync(0, "--change"));
    }

    [Fact, Nightly("commands")]
    public async Task Clean_runs_count_for_a_commit_after_the_failure_and_not_for_one_before_it()
    {
        await _project.CommitAsync("good", "printf 'soak.db\\nartifacts\\n' > .gitignore");
        await _project.CommitAsync("plant", "echo lost > 1.defect");
        await _project.SoakAsync(2);

        // The profiles alternate, so two sessions explore both.
        await _project.CommitAsync("branch", "git tag bad && git checkout -q --detach HEAD~");
        await _project.SoakAsync(0);
        Assert.Contains(". 0 clean runs since; it needs", await _project.SoakAsync(0));
        await _project.CommitAsync("repair", "git checkout -q bad && rm 1.defect");
        await _project.SoakAsync(0);
        Assert.Matches(@"\. [1-9][\d,]* clean runs since", await _project.SoakAsync(0));
    }

    [Fact, Nightly("commands")]
    public async Task A_killed_session_resumes_and_announces_its_earlier_findings()
    {
        _project.Write("1.defect", "lost");
        await _project.SoakAsync(137, "--on-new", "kill -9 $PPID");
        Assert.Contains("Failures: 1 new", await _project.SoakAsync(2, "--on-new", "echo once >> told"));
        Assert.Equal("once\n", _project.Read("told"));
        using var database = SoakDatabase.OpenFile(_project.PathOf("soak.db"));
        Assert.Single(database.Query("SELECT 1 FROM session"));
        Assert.Equal([["swarm"], ["brutal"]], database.Query("SELECT profile FROM turn ORDER BY number"));
    }

    [Theory]
    [InlineData("exit", 6, "process.crashed")]
    [InlineData("memory", 6, "process.out-of-memory")]
    [InlineData("endless", 7, "harness.run-too-long")]
    public async Task A_run_that_exceeds_a_limit_is_a_failure(string defect, int exitCode, string check)
    {
        _project.Write("1.defect", defect);
        string output = await _project.SoakAsync(exitCode, defect == "endless" ? ["--run-limit", "300ms"] : ["--memory-limit", "64"]);
        Assert.Contains($"New failure: {check} in files, seed 1\n", output);
    }

    [Fact, Nightly("commands")]
    public async Task The_first_bad_commit_is_found_although_an_edit_changes_the_seeds_and_a_commit_does_not_build()
    {
        await _project.CommitAsync("good", "true");
        await _project.CommitAsync("plant", "echo lost > 2.defect");
        await _project.CommitAsync("break the build", "touch unbuildable");
        await _project.CommitAsync("change the seeds", "rm unbuildable && mv 2.defect 1.defect");
        Assert.Matches(@"First bad commit: \w+ \(plant\)", await _project.SoakAsync(2, "--bisect", "9h", "--build", SoakProject.Build));
    }

    [Fact, Nightly("commands")]
    public async Task A_failure_of_a_strategy_is_bisected_and_repeated_with_that_strategy()
    {
        await _project.CommitAsync("good", "true");
        await _project.CommitAsync("plant", "echo lost > 1.defect");
        Assert.Matches(
            @"(?s)First bad commit: \w+ \(plant\).*repro \S+files-test\.lost-\w+\.simgraph",
            await _project.SoakAsync(2, "--method", "explore", "--bisect", "9h", "--build", SoakProject.Build));
        Assert.Contains("explore, seeds from 1: 1 run, violations: test.lost", await _project.SoakAsync(2));
    }

    [Theory, Nightly("commands")]
    [InlineData("1.defect", 0, "was found by the check test.canary")]
    [InlineData("harmless", 7, "Invalid")]
    public async Task A_session_is_valid_only_if_its_planted_defect_is_found(string file, int exitCode, string verdict)
    {
        _project.Write("index.json", """[{ "patch": "X1-canary", "title": "a canary", "scenarios": ["files"] }]""");
        _project.Write("X1-canary.patch", $"--- /dev/null\n+++ b/{file}\n@@ -0,0 +1 @@\n+canary\n");
        await _project.CommitAsync("first", "true");
        Assert.Contains(verdict, await _project.SoakAsync(exitCode, "--planted", ".", "--build", SoakProject.Build));
        Assert.False(File.Exists(_project.PathOf(file)));
    }

    [Fact]
    public void A_state_file_that_is_not_a_database_is_refused_and_left_unchanged()
    {
        _project.Write("soak.db", "notes");
        CommandRun.Of([], "soak", "--state", _project.PathOf("soak.db")).AssertIsUsageError("soak.db");
        Assert.Equal("notes", _project.Read("soak.db"));
    }

    [Theory]
    [InlineData("--shard 4/3", "--shard")]
    [InlineData("--method other", "other")]
    [InlineData("--postgres x --campaign c --seeds 1 --method explore", "only --method run")]
    [InlineData("--update-baseline", "needs --baseline")]
    [InlineData("--tests . --baseline b --update-baseline", "cannot be combined with --update-baseline")]
    [InlineData("--seeds 5", "need --postgres")]
    [InlineData("--postgres x", "needs --campaign")]
    [InlineData("--postgres x --campaign c --seeds 1", "not of the form")]
    [InlineData("--postgres x --campaign c --seeds 1 --shard 1/2", "replaces")]
    public void Wrong_options_are_refused(string options, string problem) =>
        CommandRun.Of([], ["soak", .. options.Split(' ')]).AssertIsUsageError(problem);
}
