using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using Xunit;
using static System.FormattableString;

namespace SimGraph.Tests.Reports;

public sealed class StoryTests
{
    private readonly StoryTrace _trace = new();

    [Fact]
    public void A_lost_answer_and_the_repeated_request_are_shown_without_the_other_requests()
    {
        int connection = _trace.Connect("me", "store");
        long fault = 0;
        for (int order = 0; order < 40; order++)
        {
            if (order == 17)
            {
                _trace.Request(connection, "POST /add/17");
                fault = _trace.Reset(connection);
                connection = _trace.Connect("me", "store");
            }

            _trace.Call(connection, Invariant($"POST /add/{order}"));
        }

        _trace.Call(connection, "GET /all");
        RecordedRun run = _trace.Fail("order 17 was charged twice");
        Assert.Equal(
            [
                "me → store POST /add/17 (no answer)",
                "FAULT connection reset store → me: the answer is lost, but store has received POST /add/17",
                "me → store POST /add/17 ⇒ 200 (sent again)",
                "me → store GET /all ⇒ 200",
            ],
            TextsOf(run));
        Assert.Equal(fault, run.Story.StartEvent);
    }

    [Fact]
    public void A_killed_process_is_shown_with_the_step_that_it_had_not_taken()
    {
        (int front, int back) = (_trace.Connect("me", "shop"), _trace.Connect("shop", "mail"));
        _trace.Request(front, "POST /order/1");
        _trace.Call(back, "POST /send/1");
        _trace.Answer(front);
        _trace.Request(front, "POST /order/2");
        _trace.Add("shop", TraceKind.Write, 0, 2, "orders.txt");
        _trace.Add("shop", TraceKind.Flush, 1, 0, "orders.txt");
        _trace.Add("shop", TraceKind.Fault, text: "Crash of shop for 1 s at 'flush' number 2");
        _trace.Add("shop", TraceKind.Crash, 1, isInSameStep: true);
        _trace.Add("me", TraceKind.Reset, front);
        string[] lines = TextsOf(_trace.Fail("no mail for order 2"));
        Assert.Contains("  shop → mail POST /send/1 ⇒ 200", lines);
        Assert.Contains("  shop writes orders.txt and flushes it", lines);
        Assert.Equal(
            "FAULT shop is killed while it handles POST /order/2; no POST /send/… has reached mail since, unlike after POST /order/1",
            Assert.Single(lines, static line => line.Contains("FAULT", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_power_loss_names_the_file_that_was_never_flushed()
    {
        int connection = _trace.Connect("me", "shop");
        _trace.Request(connection, "POST /order/1");
        _trace.Add("shop", TraceKind.Write, 0, 2, "orders.txt");
        _trace.Answer(connection);
        _trace.Add("shop", TraceKind.Write, 0, 2, "other.txt");
        _trace.Add("shop", TraceKind.Flush, 2, 0, "other.txt");
        _trace.Add("shop", TraceKind.PowerLoss, 1);
        _trace.Add("shop", TraceKind.DiskLoss, 1, 0, "power loss");
        _trace.Add("shop", TraceKind.Boot, 2);
        Assert.Equal(
            [
                "me → shop POST /order/1",
                "  shop writes orders.txt without flushing it",
                "shop → me 200 (answer to POST /order/1)",
                "FAULT shop loses power, and with it 1 unflushed write to orders.txt (never flushed); shop restarts at 0.012 s",
            ],
            TextsOf(_trace.Fail("an order is missing")));
    }

    [Fact]
    public void Two_files_of_one_name_are_told_apart_by_their_folders()
    {
        _trace.Add("shop", TraceKind.Write, 0, 2, "var/data/orders/log");
        _trace.Add("shop", TraceKind.Write, 0, 2, "var/data/users/log");
        _trace.Add("shop", TraceKind.PowerLoss, 1);
        _trace.Add("shop", TraceKind.DiskLoss, 2, 0, "power loss");
        Assert.Contains(
            "FAULT shop loses power, and with it 2 unflushed writes to users/log or orders/log (never flushed)",
            TextsOf(_trace.Fail("an order is missing")));
    }

    [Fact]
    public void Overlapping_updates_are_shown_although_the_violation_names_none_of_their_values()
    {
        (int one, int other) = (_trace.Connect("api", "store"), _trace.Connect("api", "store"));
        _trace.Call(one, "GET /value", "7");
        _trace.Call(other, "GET /value", "7");
        _trace.Call(one, "POST /value/8");
        _trace.Call(other, "POST /value/8");
        for (int i = 0; i < 30; i++)
        {
            _trace.Call(one, Invariant($"POST /log/{100 + i}"));
        }

        Assert.Equal(
            [
                "api → store [conn 1] GET /value ⇒ 200 \"7\"",
                "api → store [conn 2] GET /value ⇒ 200 \"7\"",
                "api → store [conn 1] POST /value/8 ⇒ 200",
                "api → store [conn 2] POST /value/8 ⇒ 200 (follows a read from before the write on conn 1 took effect)",
            ],
            TextsOf(_trace.Fail("an increment is lost")).Take(4));
    }

    [Fact]
    public void A_hang_opens_at_the_fault_after_which_the_wait_began()
    {
        int connection = _trace.Connect("me", "web");
        _trace.Add("other", TraceKind.Crash, 1);
        _trace.Request(connection, "GET /file");
        long fault = _trace.Add("web", TraceKind.Fault, (long)NetworkFault.Silence, connection, "network.silence");
        RecordedRun run = _trace.Fail("no progress", ViolationClass.Liveness);
        Assert.Contains("me → web GET /file (no answer until the end of the run)", TextsOf(run));
        Assert.Equal(fault, run.Story.StartEvent);
    }

    [Fact]
    public void A_hang_after_a_power_loss_names_the_peer_that_is_not_notified()
    {
        int connection = _trace.Connect("me", "web");
        _trace.Call(connection, "GET /file");
        _trace.Add("web", TraceKind.PowerLoss, 1);
        _trace.Add("web", TraceKind.Close, connection, 6, isInSameStep: true);
        Assert.Contains(
            "FAULT web loses power; me is not notified, and its connection for GET /file stays open and silent",
            TextsOf(_trace.Fail("no progress", ViolationClass.Liveness)));
    }

    [Fact]
    public void A_planned_fault_without_an_effect_is_omitted_and_a_refusal_is_shown()
    {
        _trace.Add("web", TraceKind.Fault, text: "LoseInFlight of web at 'send' number 3");
        _trace.Add("me", TraceKind.Fault, (long)NetworkFault.ConnectRefused, 1, "network.connect-refused");
        _trace.Add("me", TraceKind.Connect, 1, 80, "web:80");
        _trace.Add("me", TraceKind.ConnectFailed, 1, text: "connect to web:80: nothing is listening there");
        Assert.Equal(["FAULT the simulator refuses a new connection me → web"], TextsOf(_trace.Fail("it failed")));
    }

    [Fact]
    public void The_own_lines_of_a_run_come_first_in_the_limit_of_15()
    {
        for (int i = 0; i < 30; i++)
        {
            _trace.Add(Invariant($"m{(char)('a' + (i % 26))}"), TraceKind.Crash, 1);
        }

        RecordedRun failed = _trace.Fail("it failed");
        StoryLine[] own = [.. Enumerable.Range(1, 10).Select(static i => new StoryLine(i, TimeSpan.FromMilliseconds(i), "a switch"))];
        string[] lines = TextsOf(new RecordedRun("a run", failed.Events, failed.Violation) { OwnLines = own });
        Assert.Equal((15, 10), (lines.Length, lines.Count(static line => line == "a switch")));
    }

    [Fact]
    public void A_report_has_only_own_frames_and_not_the_output_of_the_programs()
    {
        RecordedRun run = _trace.Fail("""
            it failed
               at System.Linq.Enumerable.First() in /_/Enumerable.cs:line 3
               at Npgsql.Command.Run()
               at Shop.Cart.Add() in /src/Cart.cs:line 7
            --- End of stack trace from previous location ---
               at SimGraph.Simulation.Kernel.World.Run() in /src/World.cs:line 9
            """);
        run = new RecordedRun("a run", run.Events, run.Violation!.With(SectionKind.Output, "1.0 web | listening")) { Repeat = run.Repeat };
        Assert.Equal(
            ["error: SAFETY a.check", "  it failed", "     at Shop.Cart.Add() in /src/Cart.cs:line 7", "  reproduce  simgraph repro 1"],
            new FailureReport(run).Lines());
    }

    [Fact]
    public void An_exit_code_comes_with_the_last_lines_of_its_program_and_no_line_has_secrets_or_escapes()
    {
        _trace.Add("me", TraceKind.Output, text: "\e[31mLOST: 1 after the acknowledged 11\e[0m");
        _trace.Add("web", TraceKind.Output, text: "error: cannot open Host=db;Password=hunter2\a");
        RecordedRun run = _trace.Fail("it has exit code 1");
        Violation exit = run.Violation! with { Machine = "me", ExitCode = 1 };
        string report = new FailureReport(new RecordedRun("a run", run.Events, exit)).ToString();
        Assert.Contains("exit code 1\n  me printed: LOST: 1 after the acknowledged 11\n", report, StringComparison.Ordinal);
        Assert.Contains("web prints: error: cannot open Host=db", report, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", report, StringComparison.Ordinal);
        Assert.DoesNotContain(report, static letter => char.IsControl(letter) && letter != '\n');
    }

    [Fact]
    public void Zeros_in_a_message_stay_visible()
    {
        string report = new FailureReport(_trace.Fail("'\0\02' is not a number")).ToString();
        Assert.Contains("'\uFFFD\uFFFD2' is not a number", report, StringComparison.Ordinal);
    }

    private static string[] TextsOf(RecordedRun run) => [.. run.Story.Lines.Select(static line => line.Text)];
}
