using System.Text;
using System.Text.Json;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Export;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Reports;

public sealed class ChromeTraceTests
{
    private const string Request = "POST /add HTTP/1.1\r\nAuthorization: Basic hunter2\r\nContent-Length: 0\r\n\r\n";
    private const string Answer = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    private readonly List<TraceRecord> _events = [];

    public ChromeTraceTests()
    {
        Add(0, "me", TraceKind.Boot, 1);
        Add(0, "store", TraceKind.Boot, 1);
        Add(0, "store", TraceKind.Listen, 80, 1);
        Add(1, "store", TraceKind.Role, 1, text: "leader, term 1");
        foreach (int connection in (int[])[1, 2])
        {
            Add(1, "me", TraceKind.Connect, connection, 80, "store");
            Add(1, "me", TraceKind.Connected, connection);
        }

        // Both requests leave at the same moment, and the second answer is lost.
        Add(2, "me", TraceKind.Send, 1, Request.Length, payload: Request);
        Add(2, "me", TraceKind.Send, 2, Request.Length, payload: Request);
        Add(2, "store", TraceKind.Deliver, 1, Request.Length);
        Add(3, "store", TraceKind.Deliver, 2, Request.Length);
        Add(3, "store", TraceKind.Output, text: "connecting with Password=hunter2; \"quoted\" \ud800");
        Add(4, "store", TraceKind.Span, TimeSpan.FromMilliseconds(2).Ticks, text: "first");
        Add(4, "store", TraceKind.Send, 1, Answer.Length, payload: Answer);
        Add(5, "store", TraceKind.Span, TimeSpan.FromMilliseconds(3).Ticks, text: "second");
        Add(5, "store", TraceKind.Send, 2, Answer.Length, payload: Answer);
        Add(5, "me", TraceKind.Deliver, 1, Answer.Length);
        Add(6, "store", TraceKind.Crash, 1);
        Add(7, "world", TraceKind.Violation);
    }

    [Fact]
    public void Each_machine_is_a_process_with_its_lifetime_roles_requests_and_faults()
    {
        JsonElement[] all = Export(out string text);
        Dictionary<int, string> machines = all.Where(static one => Text(one, "name") == "process_name")
            .ToDictionary(static one => one.GetProperty("pid").GetInt32(), static one => Text(one.GetProperty("args"), "name"));
        string[] shown = [.. all.Where(static one => Text(one, "ph") is "X" or "i").Select(one =>
            $"{machines[one.GetProperty("pid").GetInt32()]} {Text(one, "cat")} {Text(one, "ts")}+{Text(one, "dur")} {Text(one, "name")}")];

        Assert.All(
            [
                "store process 0+6000 process 1", "store role 1000+5000 leader, term 1", "store spans 3000+2000 second",
                "me requests 2000+3000 POST /add → 200", "me requests 2000+3000 POST /add → 200 (lost)",
                "store faults 6000+ crash process 1", "world faults 7000+ VIOLATION twice: charged twice",
            ],
            expected => Assert.Contains(expected, shown));
        Assert.DoesNotContain("hunter2", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Slices_of_a_thread_do_not_overlap_and_each_arrow_binds_to_two_of_them()
    {
        JsonElement[] all = Export(out _);
        ILookup<string, JsonElement> slices = all.Where(static one => Text(one, "ph") == "X").ToLookup(static one => Text(one, "tid"));
        IGrouping<string, JsonElement>[] arrows =
            [.. all.Where(static one => Text(one, "ph") is "s" or "f").GroupBy(static one => Text(one, "id"))];

        Assert.All(
            slices.SelectMany(static thread => thread.Zip(thread.Skip(1))), static pair => Assert.True(End(pair.First) <= At(pair.Second)));
        Assert.Equal(3, arrows.Length);
        Assert.All(arrows, arrow =>
        {
            Assert.Equal(["s", "fe"], arrow.Select(static end => Text(end, "ph") + Text(end, "bp")));
            Assert.True(At(arrow.First()) < At(arrow.Last()));
            Assert.All(arrow, end => Assert.Single(slices[Text(end, "tid")], slice => At(slice) <= At(end) && At(end) <= End(slice)));
        });
    }

    private static string Text(JsonElement one, string name) =>
        one.TryGetProperty(name, out JsonElement value) ? value.ToString() : string.Empty;

    private static decimal At(JsonElement one) => one.GetProperty("ts").GetDecimal();

    private static decimal End(JsonElement one) => At(one) + one.GetProperty("dur").GetDecimal();

    private void Add(int at, string machine, TraceKind kind, long first = 0, long second = 0, string? text = null, string? payload = null)
    {
        var happened = new TraceRecord(_events.Count + 1, 0, TimeSpan.FromMilliseconds(at), 0, machine, null, kind, first, second, text);
        long cause = kind == TraceKind.Deliver ? _events.FindLast(send => send.Kind == TraceKind.Send && send.First == first)!.Number : 0;
        _events.Add(happened with { Payload = payload, Cause = cause });
    }

    private JsonElement[] Export(out string text)
    {
        using var stream = new MemoryStream();
        var violation = new Violation(ViolationClass.Safety, "twice", "charged twice", 0, _events[^1].At);
        ChromeTrace.Write(new RecordedRun("run", _events, violation), stream);
        text = Encoding.UTF8.GetString(stream.ToArray());
        return [.. JsonElement.Parse(text).GetProperty("traceEvents").EnumerateArray()];
    }
}
