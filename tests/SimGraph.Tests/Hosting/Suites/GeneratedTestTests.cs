using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Follows a search for requests through several runs.</summary>
public sealed class GeneratedTestTests
{
    private static readonly Route Sale = Route.Parse("POST /sales"), Refund = Route.Parse("POST /refunds");

    private readonly GenerationProgress _progress = new(new GenerationJob());

    private GenerationJob NextJob => _progress.NextRun(left: null).Generation!;

    [Fact]
    public void A_later_run_that_is_cut_short_loses_no_file_and_changes_none()
    {
        _progress.Add(ResultOf(Found("first", Sale, Refund) with { IsPaused = true, Screened = ["generated.sales"] }));
        Assert.False(_progress.IsFinished);
        Assert.Equal(["generated.sales"], NextJob.Screened);

        _progress.Add(ResultOf(Found("second", Sale) with { IsCutShort = true }));

        Assert.True(_progress is { IsFinished: true, Found.IsCutShort: true });
        Assert.Equal(["sales first", "refunds first"], _progress.Tests.Select(static file => $"{file.Name} {file.Text}"));
        Assert.Equal([Sale, Refund], _progress.Found.Reached);
    }

    [Fact]
    public void Suspects_wait_for_a_search_that_has_lost_its_host_but_not_for_one_that_pauses()
    {
        _progress.Add(ResultOf(Found("text", Sale) with { IsPaused = true, Pauses = SearchPauses.FirstError }));
        Assert.Equal((false, SearchPauses.FirstError), (_progress.IsInterrupted, NextJob.Pauses));

        _progress.Add(ResultOf(Found("text", Sale) with { IsPaused = true, IsHostDamaged = true, Pauses = SearchPauses.FirstError }));
        Assert.True(_progress.IsInterrupted);
    }

    [Fact]
    public void A_search_whose_process_dies_is_repeated_once_without_trials()
    {
        var lost = new TestRunResult { Verdict = TestVerdict.Failed, Message = "Stack overflow." };

        _progress.Add(lost);
        Assert.Equal((false, false), (_progress.IsFinished, NextJob.RunsFirstPasses));
        _progress.Add(lost);

        Assert.True(_progress.IsFinished);
        Assert.Equal(["The search has ended early: Stack overflow."], _progress.Report.Problems);
    }

    [Fact]
    public void A_request_that_ends_the_run_is_omitted_only_if_it_does_so_without_trials()
    {
        GeneratedRequests found = Found("text", Sale) with { Screened = ["generated.sales"], Current = $"{Refund}" };
        TestRunResult failed = ResultOf(found) with { Verdict = TestVerdict.Failed };

        _progress.Add(failed);
        Assert.Empty(NextJob.Omitted);
        _progress.Add(failed);

        Assert.Equal([$"{Refund}"], NextJob.Omitted);
        Assert.False(_progress.IsFinished);
    }

    [Fact]
    public void A_partner_gets_the_message_that_its_file_sends_alone()
    {
        _progress.Add(ResultOf(Found("text", Sale, Refund)));
        var tests = new GeneratedTests(_progress, new());
        RequestMessage ofSearch = new RequestTarget(tests.TakeNew(hasSearchEnded: true)[1], RequestOf(Refund, "key-17")).ToPartner();
        var job = new ScreenJob(new RequestPlan { Route = Sale, Partners = [ofSearch] });

        SoloSeries file = Assert.Single(tests.AwaitedBy(job));
        (long number, TestRun run) = file.Start();
        file.Complete(number, run, new() { Report = new ObserveReport { Requests = [RequestOf(Refund, "key-1")] } }, TimeSpan.Zero);

        Assert.Empty(tests.AwaitedBy(job));
        Assert.Equal(Sale, Assert.Single(tests.Omissions).Route);
        Assert.Equal("key-1", tests.WithOwnMessages(job).Plan.Partners[0].Body);
    }

    private static ObservedRequest RequestOf(Route route, string body) =>
        new(0, route) { Test = $"generated.{route.Pattern![1..]}", Status = 200, Message = new("POST", "http://a/", [], body) };

    private static GeneratedRequests Found(string text, params Route[] routes) => new()
    {
        Reached = routes,
        Files = [.. routes.Select(route => new GeneratedFile(route.Pattern![1..], route, text))],
        Observed = [.. routes.Select(static route => new ObservedTest(RequestOf(route, string.Empty).Test, new()) { Subject = route })],
    };

    private static TestRunResult ResultOf(GeneratedRequests found) => new() { Http = new() { HasStarted = true, Generated = found } };
}
