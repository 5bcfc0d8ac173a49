using System.Globalization;
using SimGraph.Simulation.Linearizability;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>A check that reaches a limit returns an unknown verdict instead of guessing.</summary>
public sealed class JudgeLimitsTests
{
    /// <summary>Many writes with unknown outcomes, and a read that no order of them explains, so the search must try every order.</summary>
    private static readonly string[] Hard =
    [
        .. Enumerable.Range(0, 18).SelectMany(
            client => (string[])[Line(client, ":invoke :cas", $"[{client} {client + 1}]"), Line(client, ":info :cas", ":timed-out")]),
        .. Enumerable.Range(100, 18)
        .SelectMany(client => (string[])[Line(client, ":invoke :write", $"{client % 18}"), Line(client, ":info :write", ":timed-out")]),
        Line(50, ":invoke :read", "nil"),
        Line(50, ":ok :read", "77"),
    ];

    [Fact]
    public void The_verdict_is_unknown_at_the_step_limit()
    {
        HistoryReport report = HistoryFiles.Model("register").Check("test", Hard, new JudgeLimits { StepsMax = 5000 });

        Assert.Equal((Verdict.Unknown, null, null), (report.Verdict, report.Explanation, report.Picture));
    }

    [Fact]
    public void The_verdict_is_unknown_at_the_memory_limit()
    {
        HistoryReport report = HistoryFiles.Model("register").Check("test", Hard, new JudgeLimits { MemoryBytesMax = 1 << 20 });

        Assert.Equal(Verdict.Unknown, report.Verdict);
        Assert.InRange(report.States, 1000, 20_000);
    }

    [Fact]
    public void At_the_deadline_the_verdict_is_unknown()
    {
        int polls = 0;
        HistoryReport report = HistoryFiles.Model("register").Check("test", Hard, new JudgeLimits { IsTimeUp = () => ++polls > 3 });

        Assert.Equal(Verdict.Unknown, report.Verdict);
        Assert.Equal(4, polls);
    }

    [Fact]
    public void An_undecided_partition_does_not_hide_a_non_linearizable_one()
    {
        string[] lines =
        [
            .. Enumerable.Range(0, 24)
            .SelectMany(
                client =>
                    (string[])[KeyValue(client, ":invoke", ":append", "a", $"\"{client}.\""),
                    KeyValue(client, ":info", ":append", "a", $"\"{client}.\"")]),
            KeyValue(50, ":invoke", ":get", "a", "nil"), KeyValue(50, ":ok", ":get", "a", "\"x\""),
            KeyValue(50, ":invoke", ":get", "b", "nil"), KeyValue(50, ":ok", ":get", "b", "\"x\""),
        ];

        HistoryReport report = HistoryFiles.Model("kv").Check("test", lines, new JudgeLimits { MemoryBytesMax = 1 << 20 });

        Assert.Equal((Verdict.NotLinearizable, 2), (report.Verdict, report.Partitions));
    }

    [Fact]
    public void Invalid_limits_are_refused() =>
        Assert.Throws<ArgumentException>(() => HistoryFiles.Model("register").Check("test", Hard, new JudgeLimits { StepsMax = 0 }));

    private static string Line(int client, string what, string value) =>
        string.Create(CultureInfo.InvariantCulture, $"INFO  jepsen.util - {client} {what} {value}");

    private static string KeyValue(int client, string type, string what, string key, string value) =>
        string.Create(CultureInfo.InvariantCulture, $"{{:process {client}, :type {type}, :f {what}, :key \"{key}\", :value {value}}}");
}
