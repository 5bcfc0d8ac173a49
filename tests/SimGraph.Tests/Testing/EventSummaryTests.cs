using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Testing;

public sealed class EventSummaryTests
{
    private readonly EventSummary _summary = new();
    private long _number;

    [Fact]
    public void A_power_loss_that_lost_a_write_stays_in_the_summary_despite_later_events()
    {
        Add("server", TraceKind.PowerLoss, 1);
        Add("server", TraceKind.DiskLoss, 2, 1, "power loss");
        for (int i = 0; i < 50; i++)
        {
            Add($"m{i}", TraceKind.Crash, 1);
            Add("world", TraceKind.Client, text: $"operation {(char)('a' + (i % 26))}");
        }

        Add("world", TraceKind.Violation, 2, text: "a.check: it failed");
        IReadOnlyList<string> lines = _summary.Lines();
        Assert.InRange(lines.Count, 3, 15);
        Assert.EndsWith(
            "server loses power, and with it 2 unflushed writes, and 1 file name in an unflushed folder", lines[0],
            StringComparison.Ordinal);
        Assert.EndsWith("VIOLATION a.check: it failed", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Boots_connections_and_undecoded_messages_are_left_out()
    {
        Add("server", TraceKind.Boot, 1);
        Add("client", TraceKind.Connect, 1, 7000, "server:7000");
        Add("client", TraceKind.Connected, 1);
        Add("client", TraceKind.Send, 1, 8);
        Add("server", TraceKind.Deliver, 1, 8);
        Add("world", TraceKind.Violation, 2, text: "a.check: it failed");
        Assert.EndsWith("VIOLATION a.check: it failed", Assert.Single(_summary.Lines()), StringComparison.Ordinal);
    }

    [Fact]
    public void Repeated_events_collapse_into_one_line_and_events_after_the_violation_are_omitted()
    {
        Add("client", TraceKind.Client, text: "put 1");
        Add("client", TraceKind.Client, text: "put 2");
        Add("client", TraceKind.Client, text: "put 3");
        Add("world", TraceKind.Violation, 2, text: "a.check: it failed");
        Add("client", TraceKind.Abort, 1, text: "it failed");
        Assert.Collection(
            _summary.Lines(),
            line => Assert.EndsWith("client put 1 … put 3 (3 times)", line, StringComparison.Ordinal),
            line => Assert.Contains("VIOLATION", line, StringComparison.Ordinal));
    }

    private void Add(string machine, TraceKind kind, long first = 0, long second = 0, string? text = null)
    {
        long number = ++_number;
        var at = TimeSpan.FromMilliseconds(number);
        _summary.Add(new TraceRecord(number, number - 1, at, number, machine, Task: null, kind, first, second, text));
    }
}
