using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using Xunit;
using static System.FormattableString;

namespace SimGraph.Tests.Reports;

/// <summary>What a story always shows, even if other lines have better scores.</summary>
public sealed class StoryCauseTests
{
    private const string Thrown = "System.IO.IOException: it is empty";
    private const string Frame = "   at Shop.Save() in /src/Shop.cs:line 7";

    private readonly StoryTrace _trace = new();

    [Fact]
    public void A_scripted_stop_is_a_fault_and_the_page_opens_at_it()
    {
        _trace.Add("db", TraceKind.Fault, text: "stop db for 200ms");
        long stop = _trace.Add("db", TraceKind.StopRequested, isInSameStep: true);
        _trace.Add("db", TraceKind.Boot, 2);
        Story story = Fail().Story;
        Assert.Equal("FAULT db is asked to stop; db restarts at 0.002 s", story.Lines[0].Text);
        Assert.Equal(stop, story.StartEvent);
    }

    [Fact]
    public void Of_many_faults_the_one_without_which_the_run_passes_is_shown()
    {
        RecordedRun run = FailAfterManyFaults();
        Assert.DoesNotContain(run.Story.Lines, static line => line.Event == 2);
        Assert.StartsWith("The story omits ", run.Story.Faults, StringComparison.Ordinal);

        run.Similar = new SimilarRun(run, "without it", 2, 2) { OmittedFault = 2 };
        Assert.Equal((2, 2), (run.Story.Lines[0].Event, run.Story.StartEvent));
    }

    [Fact]
    public void Of_many_faults_the_one_that_has_reached_the_failing_program_is_shown()
    {
        RecordedRun run = FailAfterManyFaults();
        Assert.Equal(2, new RecordedRun("a run", run.Events, run.Violation! with { FaultEvents = [2] }).Story.Lines[0].Event);
    }

    [Theory]
    [InlineData($"fail: Shop[0] Failed: {Thrown}", $"fail: Shop[0] Failed\n{Thrown}")]
    [InlineData($"fail: Shop[0] Failed: {Thrown} (Shop.cs:7)", $"fail: Shop[0] Failed {Thrown} {Frame}")]
    [InlineData($"[ERR] Failed: {Thrown} (Shop.cs:7)", "[12:00:01 ERR] Failed", Thrown, Frame)]
    [InlineData($"ERROR|Shop|Failed: {Thrown}", $"2026-01-01 12:00:01.1234|ERROR|Shop|Failed|{Thrown}")]
    [InlineData($"Error Failed: {Thrown} (Shop.cs:7)", $$"""{"LogLevel":"Error","Message":"Failed","Exception":"{{Thrown}}\n{{Frame}}"}""")]
    [InlineData($"Error Failed: {Thrown}", $$"""{"@t":"2026-01-01T12:00:01Z","@mt":"Failed","@l":"Error","@x":"{{Thrown}}"}""")]
    [InlineData(
        $"Shop.SaveException (0x5): no ---> {Thrown} (Shop.cs:7)", "Shop.SaveException (0x5): no", " ---> System.Exception: between",
        $" ---> {Thrown}", Frame, "   --- End of inner exception stack trace ---", "--- End of stack trace from previous location ---")]
    [InlineData("Failed: KeyError: 'a'", "Failed", "Traceback (most recent call last):", "  File \"a.py\", line 1", "KeyError: 'a'")]
    public void A_logged_error_has_its_exception(string expected, params string[] printed)
    {
        foreach ((int index, string line) in printed.Index())
        {
            (TraceKind kind, string text) = line == Frame ? (TraceKind.Note, $"stack: {line.Trim()}") : (TraceKind.Output, line);
            _trace.Add("api", kind, text: text, isInSameStep: index > 0);
        }

        Assert.Equal([$"api prints: {expected}"], LinesWith("api"));
    }

    [Fact]
    public void A_write_that_returns_the_failing_row_is_shown_and_the_schema_is_not()
    {
        int worker = _trace.Session("worker");
        _trace.Sql(worker, "ALTER TABLE queue ADD orderid numeric(17)", "ALTER TABLE");
        _trace.Sql(worker, "UPDATE schema SET version = 17", "UPDATE 1");
        for (int order = 10; order < 30; order++)
        {
            _trace.Sql(worker, "UPDATE queue SET taken = true RETURNING orderid", "UPDATE 1", ("orderid", Invariant($"{order}")));
        }

        Assert.Equal(["worker → db UPDATE queue SET taken = true RETURNING orderid ⇒ UPDATE 1, 1 row: 17"], LinesWith("worker"));
    }

    [Theory]
    [InlineData("INSERT INTO seats VALUES (5)", null, true)]
    [InlineData("SELECT * FROM public.seats FOR UPDATE", null, true)]
    [InlineData("SELECT * FROM seats", null, false)]
    [InlineData("INSERT INTO rooms VALUES (5)", null, false)]
    [InlineData("INSERT INTO seats VALUES (5)", "COMMIT", false)]
    [InlineData("INSERT INTO seats VALUES (5)", "close", false)]
    public void A_waiting_statement_comes_with_the_open_transaction_that_locks_its_table(string statement, string? end, bool holds)
    {
        int holder = _trace.Session("holder");
        _trace.Sql(holder, "BEGIN", "BEGIN");
        _trace.Sql(holder, statement, "DONE");
        if (end == "close")
        {
            _trace.Add("db", TraceKind.Close, holder);
        }
        else if (end is not null)
        {
            _trace.Sql(holder, end, end);
        }

        _trace.Sql(_trace.Session("waiter"), "DELETE FROM seats WHERE id = 5");
        _trace.Wait(seconds: 30);
        string held = $"holder → db {statement} ⇒ DONE (its transaction is still open at the end, and holds its locks on seats)";
        Assert.Equal(holds ? ["holder → db BEGIN", held] : [], LinesWith("holder"));
    }

    [Fact]
    public void A_wait_for_an_advisory_lock_comes_with_the_session_that_acquired_it()
    {
        _trace.Sql(_trace.Session("holder"), "SELECT pg_try_advisory_lock(5)", "SELECT 1", ("granted", "t"));
        _trace.Sql(_trace.Session("other"), "SELECT pg_try_advisory_lock(5)", "SELECT 1", ("granted", "f"));
        _trace.Sql(_trace.Session("other"), "SELECT pg_try_advisory_lock(6)", "SELECT 1", ("granted", "t"));
        _trace.Sql(_trace.Session("waiter"), "SELECT pg_advisory_lock(5)");
        _trace.Wait(seconds: 30);
        Assert.Equal(["holder → db SELECT pg_try_advisory_lock(5) ⇒ 1 row: 't' (acquires lock(5))"], LinesWith("_try_"));
    }

    [Fact]
    public void Of_many_switches_the_one_with_a_conflicting_access_is_shown()
    {
        _trace.Add("api", TraceKind.Note, text: "switch: A pauses");
        _trace.Add("api", TraceKind.Note, text: "overlap: A pauses, and B reads");
        _trace.Add("api", TraceKind.Note, text: "switch: B pauses");
        Assert.Equal(["SWITCH on api: A pauses, and B reads"], LinesWith("SWITCH"));
    }

    [Fact]
    public void A_service_that_has_exited_is_shown_with_its_last_error_and_a_finished_job_is_not()
    {
        foreach (string machine in (string[])["shop", "shop-setup"])
        {
            _trace.Add(machine, TraceKind.Boot, 1);
            _trace.Add(machine, TraceKind.Output, text: "fatal: no license");
            _trace.Add(machine, TraceKind.Output, text: "bye");
            _trace.Add(machine, TraceKind.Exit, 1);
        }

        _trace.Connect("me", "shop");
        Assert.Equal(["shop prints: fatal: no license", "shop exits by itself, and is still down at the end"], LinesWith("shop"));
    }

    private RecordedRun FailAfterManyFaults()
    {
        for (int machine = 100; machine < 130; machine++)
        {
            _trace.Add(Invariant($"m{machine}"), TraceKind.Crash, 1);
        }

        return Fail();
    }

    private RecordedRun Fail()
    {
        _trace.Distract();
        return _trace.Fail("order 17 is wrong");
    }

    private string[] LinesWith(string text) =>
        [.. Fail().Story.Lines.Select(static line => line.Text).Where(line => line.Contains(text, StringComparison.Ordinal))];
}
