using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The default checks of hosted programs, their switches, and the explanations of hangs.</summary>
public sealed class HostedVerdictTests(PatchingFixture fixture)
{
    private static readonly string Services = BuiltPrograms.Of("tests/Programs/HostedServices", "SimGraph.HostedServices");
    private static readonly string QuotedServices = HostedCommandText.Quote(Services);

    [Fact]
    public async Task Exceptions_of_handlers_are_found_behind_middleware_and_listed_if_the_check_is_ignored()
    {
        string[] paths = ["null", "null", "page/format", "handled/io", "handled/invalid", "abandoned"];
        HostedWorld world = new HostedWorld
        {
            Runtime = fixture.Runtime,
            RunLimit = RealTime.NoTimeout,
            Profile = Profiles.Performance,
            IgnoredChecks = [HostedChecks.HandlerException],
        }
            .Add("web", new HostedProgram(Services, "web", "full"))
            .Add("me", new HostedProgram(Services, ["call", .. paths.Select(static path => $"http://web/{path}"), "ws://web/signalr/hub"]));
        await world.RunAsync(seed: 1, TestContext.Current.CancellationToken);
        string[] expected =
        [
            "2 NullReferenceException in SimGraph.HostedServices.WebServer.HandleAsync (WebServer.cs) on web, ignored",
            "1 FormatException in SimGraph.HostedServices.WebServer.HandleAsync (WebServer.cs) on web, ignored",
            "1 IOException in SimGraph.HostedServices.WebServer.FailLaterAsync (WebServer.cs) on web, ignored",
            "1 NotSupportedException in SimGraph.HostedServices.FailingHub.Fail (FailingHub.cs) on web, ignored",
        ];
        Assert.Equal(expected, world.ToleratedExceptions.Select(static one => $"{one.Value} {Regex.Replace(one.Key, ":[0-9]+", "")}"));
    }

    [Fact]
    public void A_listener_sees_plaintext_spans_log_entries_and_stacks_without_changing_the_run()
    {
        const string Shop = "SimGraph.HostedServices.TracedShop";
        List<TraceRecord> events = [];
        RunResult silent = Run(Plan("me=traced")), recorded = Run(Plan("me=traced"), events.Add);
        Assert.Equal((null, silent.Hash, silent.Steps), (recorded.Violation, recorded.Hash, recorded.Steps));

        var run = new RecordedRun("traced", events, violation: null);
        Assert.Equal("GET /apples", run.Messages[^2].Text);
        Assert.StartsWith("200 \"aaaa", run.Messages[^1].Text, StringComparison.Ordinal);
        Assert.StartsWith($"{Shop}.BuyAsync (TracedShop.cs:", events[(int)run.Messages[^2].Sent - 1].Stack, StringComparison.Ordinal);
        AssertEvent(TraceKind.Span, "buy", $"{Shop}.BuyAsync", $"{Shop}.RunAsync");
        AssertEvent(TraceKind.Span, "sell, error: sold out (count=3)", $"{Shop}.SellAsync");
        AssertEvent(TraceKind.Write, "/tmp/traced-shop.txt", $"{Shop}.SellAsync");
        AssertEvent(TraceKind.Note, "network: the host name nowhere is unknown");
        AssertEvent(
            TraceKind.Output,
            $"fail: SimGraph.HostedServices[7] no apples are left\nSystem.InvalidOperationException: {new string('x', 300)}",
            $"{Shop}.SellAsync");

        void AssertEvent(TraceKind kind, string text, params string[] methods)
        {
            TraceRecord? found = events.FindLast(happened => happened.Kind == kind && happened.Text == text);
            Assert.True(found is not null, text);
            Assert.Equal(methods, (found.Stack?.Split('\n') ?? []).Take(methods.Length).Select(static frame => frame.Split(' ')[0]));
        }
    }

    [Fact]
    public void Harmless_faults_do_not_explain_an_exception()
    {
        var harmless = new NetworkFaultOptions { PartialReadPartsPerMillion = 1_000_000 };
        RunResult result = Run(Plan("web=web plain", "me=call http://web/io") with { Network = harmless });
        Assert.Contains("network.partial-read", result.Faults.Keys);
        AssertViolation(result, HostedChecks.HandlerException, "on web, the handler of GET /io threw", "System.IO.IOException");
    }

    [Fact]
    public void A_fault_explains_an_inner_exception_but_never_a_null_reference()
    {
        var refusing = new NetworkFaultOptions { ConnectRefusedPartsPerMillion = 1_000_000 };
        HostedPlan plan = Plan("other=sleep 60", "me=web plain http://localhost/forward http://localhost/null-inside");
        RunResult result = Run(plan with { Network = refusing });
        AssertViolation(result, HostedChecks.HandlerException, "GET /null-inside");
        Assert.Matches(
            @"^InvalidOperationException in .*WebServer.ForwardAsync \(WebServer.cs:[0-9]+\) on me, caused by connect-refused of me$",
            Assert.Single(HostedChecks.ToleratedIn(result.Counters)).Key);
    }

    [Fact]
    public void A_background_service_that_throws_is_a_violation_and_so_is_the_end_of_its_host()
    {
        HostedPlan plan = Plan("worker=worker", "me=sleep 5");
        AssertViolation(Run(plan), HostedChecks.BackgroundException, "on worker, a background service threw", "the worker fails");

        // The host throws the exception again when it stops.
        HostedPlan tolerant = plan with { IgnoredChecks = [HostedChecks.BackgroundException] };
        AssertViolation(Run(tolerant), "unhandled.FormatException", "the program of worker failed", "the worker fails");
    }

    [Fact]
    public void A_job_may_end_but_a_program_that_has_listened_may_not() =>
        AssertViolation(Run(Plan("job=sleep 0", "server=listen", "me=sleep 5")), HostedChecks.ServerExit, "the server on server ended");

    [Fact]
    public void A_program_whose_host_fails_to_start_is_no_completed_job() => AssertViolation(
        Run(Plan("server=failed-start", "me=sleep 5")), HostedChecks.ServerExit, "the start of its host threw", "a wrong setting");

    [Fact]
    public void Ignored_exits_are_not_violations()
    {
        HostedPlan plan = Plan("server=listen", "code=exit", "thrower=unknown", "me=sleep 0") with
        {
            IgnoredChecks = [HostedChecks.ServerExit, HostedChecks.ExitCode, HostedChecks.Unhandled],
        };
        Assert.Null(Run(plan).Violation);
    }

    [Fact]
    public void A_start_that_a_stop_cancels_is_not_a_violation() =>
        Assert.Null(Run(Plan("slow=slow-start", "me=sleep 0") with { ChecksLeaks = true }).Violation);

    [Fact]
    public void Ignored_leaks_and_hangs_are_not_violations()
    {
        HostedPlan plan = Plan("me=sleep 0") with { ChecksLeaks = true, IgnoredChecks = [HostedChecks.Leak] };
        plan = plan with { Machines = [$"service={BuiltPrograms.QuotedHosted} leak timer", .. plan.Machines] };
        Assert.Null(Run(plan).Violation);
        plan = Plan("me=hang") with { Calendar = RunCalendar.Of(start: null, TimeSpan.FromHours(1)) };
        plan = plan with { Machines = [$"poller={BuiltPrograms.QuotedHosted} leak task", .. plan.Machines] };
        AssertViolation(Run(plan), HostedChecks.Hang);
        AssertViolation(Run(plan with { IgnoredChecks = [HostedChecks.Hang] }), "liveness.time-limit", "waits for a SemaphoreSlim");
    }

    [Fact]
    public void An_unknown_check_is_refused_with_the_list()
    {
        var refusal = Assert.Throws<ArgumentException>(static () => new HostedWorld { IgnoredChecks = ["hosted.hangs"] });
        Assert.Contains("there is no check 'hosted.hangs'; there are: unhandled, ", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--ignore hosted.hangs", "--ignore: there is no check 'hosted.hangs'; there are: unhandled, hosted.exit-code, ")]
    [InlineData("--allow-leak timer", "--allow-leak needs --leaks")]
    [InlineData("--shipped --ignore hosted.hang", "--shipped cannot be combined with --ignore")]
    public void The_command_refuses_exemptions_that_would_have_no_effect(string options, string error)
    {
        CommandRun run = CommandRun.Of([], ["host", "--machine", $"me={QuotedServices} sleep 0", .. options.Split(' ')]);
        Assert.Equal(1, run.ExitCode);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Idle_connections_connection_attempts_and_allowed_leaks_are_not_reported()
    {
        HostedPlan plan = Plan("web=web plain", "me=leak")
            with { ChecksLeaks = true, AllowedLeaks = ["thread", "Client.StartAllowedTimer", "Client.StartAllowedListener", "after"] };
        string[] leaks = [.. Run(plan).Violation!.Message.Split('\n').Skip(1).Where(static line => !line.StartsWith(' '))];
        Assert.Collection(
            leaks,
            static leak => Assert.StartsWith("the socket of port", leak, StringComparison.Ordinal),
            static leak => Assert.EndsWith("Client.StartAllowedTimerToo", leak, StringComparison.Ordinal));
    }

    [Fact]
    public void A_refused_file_lock_is_shown_with_its_holder()
    {
        List<TraceRecord> events = [];
        Run(new HostedPlan { Machines = [$"me={BuiltPrograms.QuotedHosted} files /data"], RunTimeout = RealTime.NoTimeout }, events.Add);
        Assert.Matches(
            @"me cannot lock /data/\S+: another of its own handles has held the lock since [0-9.]+ s, from \S+WriteAndRead \(Files.cs:",
            string.Join('\n', new RecordedRun("files", events, violation: null).Story.Lines.Select(static line => line.Text)));
    }

    [Fact]
    public void A_hang_is_explained_by_its_awaits()
    {
        RunResult result = Run(Plan("other=block", "me=hang"));
        string main = $"{Frame("WaitForEverythingAsync", "all")}\n   at Program.Main in ";
        AssertViolation(
            result, "liveness.deadlock",
            $"On me, Main waits for a SemaphoreSlim since 5.000 s\n{Frame("TakeAsync", "semaphore")}\n{main}",
            $"On me, Main waits for a channel since 2.000 s\n{Frame("ReadAsync", "channel")}\n{main}",
            $"a TaskCompletionSource since 2.000 s\n{Frame("NumbersAsync", "source")}\n{Frame("IterateAsync", "loop")}\n{main}",
            $"On other, a task that blocks a thread waits for a channel since 0.000 s\n{Frame("ReadAsync", "channel")}",
            "waits for a task since 0.000 s", "Hangs.BlockOnTask() in Hangs.cs:line");
        Assert.DoesNotContain("main waits", result.Violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_workload_that_waits_while_other_machines_are_busy_hangs()
    {
        HostedPlan plan = Plan("web=web plain", "other=sleep 3600", "me=download");
        RunResult result = Run(plan);
        AssertViolation(
            result, HostedChecks.Hang, "On me, Main waits for a read on the connection to web:80 since 2.00", "Client.DownloadAsync in ",
            "On web, the request GET /stream waits for a TaskCompletionSource since 2.00", "WebServer.StreamAsync in ");

        // The end of the delay on the other machine might have brought the answer.
        Assert.InRange(result.VirtualTime - TimeSpan.FromHours(1) - HangWatch.HangTime, TimeSpan.Zero, TimeSpan.FromMinutes(1));
    }

    [Fact]
    public void Machine_faults_pause_while_the_workload_is_stalled()
    {
        HostedPlan plan = Plan("other=sleep 600", "me=hang") with { Faults = [HostedFault.Recurring("other")] };
        RunResult result = Run(plan with { Calendar = RunCalendar.Of(start: null, TimeSpan.FromHours(1)) });
        AssertViolation(result, HostedChecks.Hang, "waits for a SemaphoreSlim");
        Assert.InRange(result.Faults.Values.Sum(), 1, 30);
    }

    [Fact]
    public void An_endless_computation_is_reported_with_its_step_and_stack()
    {
        RunResult result = Run(Plan("me=compute") with { RunTimeout = TimeSpan.FromSeconds(2) });
        AssertViolation(result, UnfinishedRun.Stuck, "the program of me has computed for 2 s of CPU time", "Hangs.ComputeAsync()");
        Assert.Equal(7, (int)result.Violation!.At.TotalSeconds);
        Assert.InRange(result.Violation.Step, 2, 100);
    }

    [Theory]
    [InlineData(1, 100, false, 6_000, null, false)] // Progress with a whole processor.
    [InlineData(1, 100, false, 6_001, null, true)]
    [InlineData(0, 2, false, 500, null, false)] // One long step on a busy machine.
    [InlineData(0, 2, false, 501, "has computed", false)]
    [InlineData(0, 0, false, 50, null, false)]
    [InlineData(0, 0, false, 51, "has been blocked", false)]
    [InlineData(0, 0, true, 100_000, null, false)]
    [InlineData(0, 100, false, 100_000, null, false, true)]
    public void The_run_limit_counts_CPU_time_without_progress(
        int stepsEach, int millisecondsEach, bool waitsForParent, int samples, string? stuck, bool isOverrun, bool isLoading = false)
    {
        TimeSpan start = TimeSpan.FromHours(1);
        var limits = new RunLimits(TimeSpan.FromSeconds(1), start);
        for (int i = 1; i <= samples; i++)
        {
            limits.Sample(i * stepsEach, start + TimeSpan.FromMilliseconds(i * millisecondsEach), waitsForParent, isLoading);
        }

        Assert.Equal((stuck, isOverrun), (limits.StuckReason?[..(stuck?.Length ?? 0)], limits.Overrun is not null));
    }

    [Fact]
    public void A_starved_step_is_not_blocked()
    {
        var limits = new RunLimits(TimeSpan.FromSeconds(1), TimeSpan.Zero) { IsStarved = static () => true };
        for (int i = 0; i < 1000; i++)
        {
            limits.Sample(steps: 0, TimeSpan.Zero, waitsForParent: false);
            Assert.Null(limits.StuckReason);
        }
    }

    private static HostedPlan Plan(params string[] machines) => new()
    {
        Machines = [.. machines.Select(static machine => machine.Replace("=", $"={QuotedServices} ", StringComparison.Ordinal))],
        RunTimeout = RealTime.NoTimeout,
        ChecksServices = true,
    };

    private static string Frame(string method, string comment)
    {
        string[] lines = File.ReadAllLines(RepositoryFiles.Find("tests", "Programs", "HostedServices", "Hangs.cs"));
        int line = 1 + Array.FindIndex(lines, one => one.EndsWith($"// {comment}", StringComparison.Ordinal));
        return $"   at SimGraph.HostedServices.Hangs.{method} in Hangs.cs:line {line}";
    }

    private static void AssertViolation(RunResult result, string name, params string[] parts)
    {
        Assert.True(result.Violation?.Name == name, $"{result.Violation}");
        string message = Regex.Replace(result.Violation!.Message, " in [^\n]*/(?=[A-Za-z]+.cs:line)", " in ");
        Assert.All(parts, part => Assert.True(message.Contains(part, StringComparison.Ordinal), message));
    }

    private RunResult Run(HostedPlan plan, Action<TraceRecord>? listener = null)
    {
        CancellationToken abort = TestContext.Current.CancellationToken;
        var request = new ScenarioRequest { Seed = 1, TraceListener = listener, CaptureStacks = true, Abort = abort };
        return new HostedScenario(plan) { Runtime = fixture.Runtime, Print = static _ => { } }.Run(request, plan).Result;
    }
}
