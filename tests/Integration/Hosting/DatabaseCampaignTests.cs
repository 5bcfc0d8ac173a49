using System.Globalization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The bugs of a route, of a method and of a test are found, explained, replayed and shrunk.</summary>
[Nightly("hosting")]
public sealed class DatabaseCampaignTests(DatabaseCampaign campaign) : IClassFixture<DatabaseCampaign>
{
    private static readonly string[] Findings =
    [
        "Account.cs duplicate-row error",
        "AccountTests.cs Failed error",
        "TransferTests.cs partial-write error",
    ];

    [Fact]
    public async Task Each_bug_breaks_its_rule() => Assert.Equal(Findings, (await campaign.FindingsAsync()).Order(StringComparer.Ordinal));

    [Fact]
    public async Task The_partial_write_of_a_route_shows_the_statement_that_fails()
    {
        string[] story = await campaign.StoryAsync("POST /transfers leaves a partial write");

        string failed = story[IndexOfFault(story) + 1];
        Assert.Contains("id = 2", failed, StringComparison.Ordinal);
        Assert.EndsWith(" TransferTests.cs:26", failed, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_repeated_write_of_a_method_shows_the_commit_whose_answer_is_lost()
    {
        string[] story = await campaign.StoryAsync("Account.DepositAsync");

        Assert.Contains("COMMIT", story[IndexOfFault(story) - 1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_without_an_application_shows_its_assertion_its_fault_and_its_command()
    {
        string[] story = await campaign.StoryAsync("Retries_without_an_application fails");

        int fault = IndexOfFault(story);
        Assert.Contains("Actual:   60", story[..fault]);
        Assert.Contains(story[fault..], static line => line.Contains("UPDATE", StringComparison.Ordinal));
        Assert.Contains(story[fault..], static line => line.Contains(" repro ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_summary_says_what_was_tried()
    {
        string report = await campaign.RunOnceAsync();

        Assert.Contains("reaches (1 route): GET /untested", report, StringComparison.Ordinal);
        Assert.Matches(@"Faults in 1 of 4 tests: (\d+) of \1 faults ", report);
        Assert.Contains(": 3 errors, 0 warnings", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_recording_of_a_test_shrinks_to_its_lost_answer_and_replays()
    {
        await campaign.RunOnceAsync();
        string artifacts = Path.Join(campaign.Tool.Folder, "artifacts");
        string path = Assert.Single(Directory.GetFiles(artifacts, "test-*.simgraph"));
        RunArtifact found = RunArtifact.Load(path);
        HostedFault lost = Assert.Single(PlanOf(found).Faults);
        Assert.Equal(MachineFaultKind.AnswerLost, lost.Kind);
        Assert.Contains("UPDATE", lost.Containing, StringComparison.Ordinal);

        // The campaign has shrunk its finding, so the command gets a further fault to remove.
        HostedFault needless = new(MachineFaultKind.Pause, "db", TimeSpan.FromMilliseconds(50));
        (found with { Plan = PlanText.Write(PlanOf(found) with { Faults = [needless, lost] }) }).SaveAs(path);
        await campaign.Tool.RunAsync(0, "shrink", path, "--jobs", "1", "--time", "1h");
        string shrunk = Assert.Single(Directory.GetFiles(artifacts, "*-shrunk.simgraph"));
        string replay = await campaign.Tool.RunAsync(2, "repro", shrunk);

        Assert.Equal([lost], PlanOf(RunArtifact.Load(shrunk)).Faults);
        Assert.Contains("every step is as recorded", replay, StringComparison.Ordinal);
        Assert.Contains(found.Hash.ToString("x16", CultureInfo.InvariantCulture), replay, StringComparison.Ordinal);
    }

    private static int IndexOfFault(string[] story)
    {
        int index = Array.FindIndex(story, static line => line.Split(' ').Contains("FAULT"));
        Assert.True(index >= 0, $"no fault in:\n{string.Join('\n', story)}");
        return index;
    }

    private static HostedPlan PlanOf(RunArtifact recording) => RecordedPlans.Read(recording.Plan!);
}
