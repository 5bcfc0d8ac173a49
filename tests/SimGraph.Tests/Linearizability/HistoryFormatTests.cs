using System.Text;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Formats;
using Xunit;

namespace SimGraph.Tests.Linearizability;

public sealed class HistoryFormatTests
{
    private const string Header = "simgraph-history 1";

    [Theory]
    [InlineData("register", 1, "INFO  jepsen.util - 0 :ok :read nil")]
    [InlineData("register", 1, "WARN  jepsen.util - 0 :invoke :read nil")]
    [InlineData("register", 1, "INFO  jepsen.util - x :invoke :read nil")]
    [InlineData("register", 1, "INFO  jepsen.util - -1 :invoke :read nil")]
    [InlineData("register", 1, "INFO  jepsen.util - 0 :invoke :read nil more")]
    [InlineData("register", 1, "INFO  jepsen.util - 0 :begin :read nil")]
    [InlineData("register", 1, "INFO  jepsen.util - 0 :invoke :cas [1 2")]
    [InlineData("register", 1, "INFO  jepsen.util - 0 :invoke :write 99999999999999999999")]
    [InlineData("register", 2, "INFO  jepsen.util - 0 :invoke :write 1", "INFO  jepsen.util - 0 :ok :write 2")]
    [InlineData("register", 2, "INFO  jepsen.util - 0 :invoke :write 1", "INFO  jepsen.util - 0 :info :read :timed-out")]
    [InlineData("register", 3, "INFO  jepsen.util - 0 :invoke :write 1", "", "INFO  jepsen.util - 0 :invoke :read nil")]
    [InlineData("kv", 1, "{:process 0, :type :invoke, :f :append, :key \"4\", :value nil}")]
    [InlineData("kv", 1, "{:process 0, :type :invoke, :f :append, :key \"4\", :value \"x}")]
    [InlineData("kv", 1, "{:process 0, :type :invoke, :f :erase, :key \"4\", :value \"x\"}")]
    [InlineData(
        "kv", 2, "{:process 0, :type :invoke, :f :get, :key \"4\", :value nil}",
        "{:process 0, :type :ok, :f :get, :key \"5\", :value \"\"}")]
    [InlineData(
        "kv", 2, "{:process 0, :type :invoke, :f :get, :key \"4\", :value nil}",
        "{:process 0, :type :ok, :f :get, :key \"4\", :value nil}")]
    [InlineData("graph", 1)]
    [InlineData("graph", 1, "simgraph-history 2")]
    [InlineData("graph", 1, "1 call get n.p")]
    [InlineData("graph", 2, Header, "1 call get n")]
    [InlineData("graph", 2, Header, "1 call set n.p")]
    [InlineData("graph", 2, Header, "1 call link a")]
    [InlineData("graph", 2, Header, "1 call erase a")]
    [InlineData("graph", 2, Header, "1 ok")]
    [InlineData("graph", 3, Header, "1 call get n.p", "1 ok")]
    [InlineData("graph", 3, Header, "1 call get n.p", "1 call get n.p")]
    [InlineData("graph", 3, Header, "1 call set n.p 1", "1 ok 1")]
    [InlineData("graph", 3, Header, "1 call set n.p 1", "1 perhaps")]
    public void A_format_error_is_reported_with_its_line(string model, int line, params string[] lines)
    {
        HistoryFormatException exception = Assert.Throws<HistoryFormatException>(() => HistoryFiles.Check(model, lines));

        Assert.Equal(line, exception.Line);
        Assert.NotEmpty(exception.Problem);
    }

    [Theory]
    [InlineData("register")]
    [InlineData("register", "INFO  jepsen.util - :nemesis :info :start \"cut off\"")]
    [InlineData("register", "{:process :nemesis, :type :info, :f :start, :value \"cut off\"}")]
    [InlineData("kv")]
    [InlineData("kv", "", "  ")]
    [InlineData("graph", Header)]
    public void A_history_without_operations_is_refused(string model, params string[] lines) =>
        Assert.Contains(
            "no operation", Assert.Throws<HistoryFormatException>(() => HistoryFiles.Check(model, lines)).Problem,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("INFO  jepsen.util - 0\t:invoke\t:write\t1", "INFO  jepsen.util - 0\t:ok\t:write\t1")]
    [InlineData(
        "2023-11-08 20:02:38,144{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1",
        "2023-11-08 20:02:38,151{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t1")]
    [InlineData(
        "{:index 0, :time 1, :process 0, :type :invoke, :f :write, :value 1}", "{:value 1, :f :write, :type :ok, :process 0, :error nil}")]
    [InlineData(
        "#jepsen.history.Op{:index 0, :time 1, :type :invoke, :process 0, :f :write, :value [\"a\" 1]}",
        "#jepsen.history.Op{:index 1, :time 2, :type :ok, :process 0, :f :write, :value [\"a\" 1]}")]
    public void Registers_are_read_as_Jepsen_writes_them(params string[] lines)
    {
        Assert.Equal(
            (Verdict.Linearizable, 1), (HistoryFiles.Check("register", lines).Verdict, HistoryFiles.Check("register", lines).Operations));
    }

    [Fact]
    public void Registers_with_keys_are_checked_independently()
    {
        string[] lines =
        [
            "{:process 0, :type :invoke, :f :write, :value [1 5]}", "{:process 0, :type :ok, :f :write, :value [1 5]}",
            "{:process 0, :type :invoke, :f :cas, :value [2 [0 1]]}", "{:process 0, :type :fail, :f :cas, :value [2 [0 1]]}",
            "{:process 0, :type :invoke, :f :read, :value [2 nil]}", "{:process 0, :type :ok, :f :read, :value [2 nil]}",
        ];
        Assert.Equal(Verdict.Linearizable, HistoryFiles.Check("register", lines).Verdict);
        lines[^1] = "{:process 0, :type :ok, :f :read, :value [2 5]}";
        Assert.Equal(Verdict.NotLinearizable, HistoryFiles.Check("register", lines).Verdict);
    }

    [Fact]
    public void Members_of_a_map_may_come_in_any_order() => Assert.Equal(
        Verdict.Linearizable,
        HistoryFiles.Check(
            "kv", "{:type :invoke, :value \"1\", :process 0, :f :put, :key \"a\"}",
            "{:key \"a\", :index 1, :time 2, :f :put, :process 0, :type :ok, :value \"1\"}").Verdict);

    [Theory, Slow]
    [InlineData("register", "jepsen-etcd/etcd_004.log")]
    [InlineData("kv", "kv/c01-ok.txt")]
    [InlineData("graph", null)]
    public void A_mutated_file_is_either_parsed_or_refused_with_a_format_error(string model, string? file)
    {
        byte[] good = Encoding.UTF8.GetBytes(string.Join('\n', file is null ? Graph : HistoryFiles.Lines(file)));
        var random = new Random(7);
        int refused = 0;
        const int Mutations = 1500;
        for (int i = 0; i < Mutations; i++)
        {
            byte[] bytes = [.. good];
            for (int changes = random.Next(3); changes >= 0; changes--)
            {
                int place = random.Next(bytes.Length);
                bytes = random.Next(4) switch
                {
                    0 => [.. bytes[..place], .. bytes[(place + 1)..]],
                    1 => [.. bytes[..place], (byte)random.Next(256), .. bytes[place..]],
                    2 => bytes[..(place + 1)],
                    _ => [.. bytes[..place], (byte)random.Next(32, 127), .. bytes[(place + 1)..]],
                };
            }

            try
            {
                HistoryFiles.Model(model).Check(
                    "test", Encoding.UTF8.GetString(bytes).Split('\n'), new JudgeLimits { StepsMax = 2000, ExplanationStepsMax = 1 });
            }
            catch (HistoryFormatException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, Mutations / 4, Mutations - 1);
    }

    private static string[] Graph { get; } =
    [
        Header,
        .. Enumerable.Range(0, 20).SelectMany(i => (string[])
        [
            $"{i % 3} call set n.p {i}", $"{i % 3} ok", $"1 call create i{i} o", "1 unknown", "2 call neighbours o", "2 ok i1 i2",
            $"3 call add n.c {i}", $"3 ok {i}",
        ]),
    ];
}
