using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Guest.Session.Schedules;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer.Suites;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestStoryTests
{
    private static readonly TestMethod Adds = ScriptedSuite.Test("Cart.Adds");

    [Fact]
    public void The_story_is_the_schedule_in_order_and_each_thread_has_a_lane()
    {
        RecordedRun run = TestRecording.Of(LostUpdate(noise: 0));

        Assert.Equal(
            [
                "Cart.Adds begins on thread A", "thread A reads `count` at Cart.cs:11", "SWITCH: thread A pauses before Cart.cs:12",
                "thread B writes `count` at Cart.cs:12", "thread A continues", "thread A writes `count` at Cart.cs:12", "Cart.Adds fails",
            ],
            run.Story.Lines.Select(static line => line.Text));
        Assert.Equal(["thread A", "thread B"], run.Events.Select(static one => one.Machine).Distinct());
        Assert.Equal(run.Story.Lines[2].Event, run.Story.StartEvent);
    }

    [Fact]
    public void A_long_run_keeps_the_accesses_that_the_explanation_names()
    {
        RecordedRun run = TestRecording.Of(LostUpdate(noise: 4_500));

        Assert.InRange(run.Story.Lines.Count, 7, 15);
        Assert.InRange(run.Events.Count, 2_000, 4_010);
        Assert.Equal(3, run.Story.Lines.Count(static line => line.Text.Contains("`count`", StringComparison.Ordinal)));
    }

    [Fact]
    public void Report_files_and_the_page_have_the_story()
    {
        TestFinding error = LostUpdate(noise: 0);
        var report = new SuiteReport([], [error with { IsAccepted = true }, error], TimeSpan.Zero);

        SuitePage page = ReportPage.Of(report);

        Assert.Equal(["error", "accepted"], page.Findings.Select(static finding => finding.Rank));
        Assert.Distinct(page.Findings.Select(static finding => finding.Id));
        Assert.Contains(page.Findings[0].Steps, static step => step is { From.Name: "thread B", Text: [.., ':', '1', '2'] });
        Assert.NotNull(page.Findings[0].Threads);
        Assert.Contains(
            "0.000 s  thread B writes `count` at Cart.cs:12\n", JUnitReport.Write(TestOutcome.Of(report)), StringComparison.Ordinal);
    }

    [Fact]
    public void The_passing_run_lacks_the_last_interruption()
    {
        var suite = new ScriptedSuite(
            [Adds], static run => run.Interruptions!.Count > 1 ? ScriptedSuite.Failed(Adds) : ScriptedSuite.Passed);
        TestFinding finding = LostUpdate(noise: 0);
        finding = finding with { Smallest = finding.Run with { Interruptions = [new(1, TimeSpan.Zero), new(2, TimeSpan.FromSeconds(1))] } };

        Assert.Equal("without the last stall", PassingTestRun.Find(suite, finding, TestContext.Current.CancellationToken)?.Difference);
    }

    private static TestFinding LostUpdate(int noise)
    {
        var log = new InterruptionLog();
        (Strand first, Strand second) = (new(1), new(2));
        log.Timeline.Add(first, ThreadEventKind.Begin, Adds.Name, Adds.Name);
        log.OnAccess(first, ThreadCall.Switch, "read `count` at Cart.cs:11");
        log.OnInterrupt(first, TimeSpan.Zero, ThreadCall.Switch, "wrote `count` at Cart.cs:12");
        AddNoise();
        log.OnAccess(second, ThreadCall.Switch, "wrote `count` at Cart.cs:12");
        AddNoise();
        log.OnResume(first);
        log.OnAccess(first, ThreadCall.Switch, "wrote `count` at Cart.cs:12");
        log.Timeline.Add(first, ThreadEventKind.End, Adds.Name, Adds.Name);
        TestRunResult result = ScriptedSuite.Failed(Adds) with { Explanation = log.Explain(), Timeline = log.Timeline.ToList() };
        return new TestFinding(FindingRank.Error, "Shop.Tests", new TestRun([Adds], TestRun.QuietSeed), result);

        void AddNoise()
        {
            for (int line = 0; line < noise; line++)
            {
                log.OnAccess(second, ThreadCall.Switch, $"read `name` at Shop.cs:{line}");
            }
        }
    }
}
