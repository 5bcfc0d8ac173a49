using System.Text;
using SimGraph.Simulation.Linearizability;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>Histories as terminals, serializers and editors save them. Each ends with a stale read, which must not be dropped.</summary>
public sealed class SavedHistoryTests
{
    private const string StaleRead = """{"process":1,"type":"ok","f":"get","value":"é"}""";

    private static readonly string[] Start =
        JsonHistoryTests.Events("0 invoke put 'é'", "0 ok put", "0 invoke put 'è'", "0 ok put", "1 invoke get");

    [Theory]
    [InlineData("\uFEFF" + StaleRead)]
    [InlineData("\e[0m" + StaleRead + "\e[K")]
    [InlineData("{\e[34;1m\"process\"\e[0m:1,\"type\":\"ok\",\"f\":\"get\",\"value\":\"é\"}")]
    [InlineData("progress..." + StaleRead)]
    [InlineData("größe {0} " + StaleRead + "\u00A0")]
    [InlineData("""{"level":"info"}""" + StaleRead)]
    [InlineData("""{"message":"cut off""" + StaleRead)]
    [InlineData(StaleRead + ",")]
    [InlineData("""{"Process":1,"Type":"Ok","F":"Get","Value":"é"}""")]
    public void An_event_is_read_whatever_surrounds_it(string last)
    {
        CommandRun run = Check(Encoding.UTF8, [.. Start, last]);
        Assert.Equal((2, string.Empty), (run.ExitCode, run.Error));
        Assert.DoesNotContain("skipped", run.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""ess":1,"type":"ok","f":"get","value":"é"}""", "not valid JSON")]
    [InlineData("{'process': 1, 'type': 'ok', 'f': 'get', 'value': 'é'}", "not valid JSON")]
    [InlineData("{“process”:1,“type”:“ok”,“f”:“get”}", "a typographic quote (U+201C)")]
    [InlineData("{\u00A0\"process\":1,\"type\":\"ok\",\"f\":\"get\"}", "a no-break space (U+00A0)")]
    [InlineData("""  "f": "get",""", "one whole event")]
    [InlineData(StaleRead + StaleRead, "one whole event")]
    [InlineData("#" + StaleRead, "a comment or a progress bar")]
    [InlineData("""{"Process":1,"Type":1,"F":"get"}""", "JsonStringEnumConverter")]
    public void A_damaged_event_is_named(string last, string cause) => AssertRefused(Check(Encoding.UTF8, [.. Start, last]), 6, cause);

    [Fact]
    public void A_legacy_encoding_is_refused() =>
        AssertRefused(Check(Encoding.Latin1, ["started", .. Start, StaleRead]), 2, "save the file as UTF-8");

    [Theory]
    [InlineData("# for example: ")]
    [InlineData("  // ")]
    public void An_event_in_a_comment_does_not_explain_a_stale_read(string comment)
    {
        CommandRun run = Check(Encoding.UTF8, [comment + JsonHistoryTests.Events("7 invoke put 'é'")[0], .. Start, StaleRead]);
        Assert.Equal(2, run.ExitCode);
        Assert.Contains("1 line skipped, because it is not an event: line 1", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Containers_without_numbers_share_their_processes_but_may_be_out_of_order_too()
    {
        CommandRun run = Check(Encoding.UTF8, $"writer  | {Start[0]}", $"reader  | {Start[1]}");
        Assert.Equal(0, run.ExitCode);
        Assert.Contains("The events come from 2 containers", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Skipped_lines_are_counted()
    {
        CommandRun run = Check(Encoding.Unicode, [string.Empty, "started", .. Start, """{"level":"info"}"""]);
        Assert.Equal(0, run.ExitCode);
        Assert.Contains("2 lines skipped, because they are not events; the first is line 2", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_container_in_the_logs_of_Compose_has_its_own_processes()
    {
        CommandRun one = Check(Encoding.UTF8, [.. Start.Append(StaleRead).Select(static line => $"\e[36mclient-1  | \e[0m{line}")]);
        Assert.Equal(2, one.ExitCode);
        Assert.DoesNotContain("containers", one.Out, StringComparison.Ordinal);

        CommandRun two = Check(Encoding.UTF8, $"client-1  | {Start[0]}", $"client-2  | 2025-01-01T00:00:00.000000001Z {Start[0]}");
        Assert.Equal(0, two.ExitCode);
        Assert.Contains("The events come from 2 containers", two.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("register", "{:process 0, :type :invoke, :f :read, :error {\"f\" 1}}", "{:process 0, :type :ok, :f :read, :value 1}")]
    [InlineData("graph", "", "# saved by Ann", "simgraph-history 1", "0 call get n.p", "simgraph-history 1", "0 ok 1")]
    public void The_other_formats_may_have_prefixes_and_colors_too(string model, params string[] lines) => Assert.Equal(
        Verdict.NotLinearizable, HistoryFiles.Check(model, [.. lines.Select(static line => $"client-1  | \e[0m{line}")]).Verdict);

    private static void AssertRefused(CommandRun run, int line, string cause)
    {
        Assert.Equal(1, run.ExitCode);
        Assert.Contains($"history.txt:{line}: ", run.Error, StringComparison.Ordinal);
        Assert.Contains(cause, run.Error, StringComparison.Ordinal);
    }

    private static CommandRun Check(Encoding encoding, params string[] lines)
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "history.txt");
        File.WriteAllLines(path, lines, encoding);
        return CommandRun.Of([], "check", "--model", "kv", path);
    }
}
