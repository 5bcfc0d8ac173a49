using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Json;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>The format, the explanations and the cost of histories in JSON lines.</summary>
public sealed class JsonHistoryTests
{
    private const string Write = "{'process':0,'type':'invoke','f':'write','key':'x','value':1}";

    [Theory]
    [InlineData("register", "0 invoke write 1|0 ok write|1 invoke read|1 ok read 2", "client 1   read: 2")]
    [InlineData("set", "0 invoke add 7|0 ok add|1 invoke read|1 ok read []", "add 7", "read: lacks 7")]
    [InlineData("set", "0 invoke add 7|0 info add|1 invoke read|1 ok read [7,7]", "read: has 7 2 times")]
    [InlineData("set", "0 invoke add 7|0 fail add|1 invoke read|1 ok read [7]", "element 7 of the set", "read: has 7")]
    [InlineData("queue", "0 invoke enqueue 7|0 ok enqueue|1 invoke dequeue|1 ok dequeue null", "7 was lost", "dequeue: empty")]
    [InlineData("queue", "0 invoke enqueue 7|1 invoke dequeue|1 ok dequeue 7|1 invoke dequeue|1 ok dequeue 7", "7 was dequeued twice")]
    [InlineData(
        "queue",
        "0 invoke enqueue 1|0 ok enqueue|0 invoke enqueue 2|0 ok enqueue|0 invoke dequeue|0 ok dequeue 2|0 invoke dequeue|0 ok dequeue 1",
        "2 overtook 1")]
    [InlineData("kv", "'ann' invoke put 'a'|'ann' ok put|'ann' invoke get|'ann' ok get null", "get: \"\"", "Client 0 is process \"ann\".")]
    public void A_violation_shows_the_conflicting_operations(string model, string events, params string[] parts)
    {
        string? explanation = HistoryFiles.Check(model, Events(events.Split('|'))).Explanation;
        Assert.All(parts, part => Assert.Contains(part, explanation, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("register", "{'process':0,'type':'ok','f':'write'", "not valid JSON")]
    [InlineData("register", "{'process':0,'type':'ok','f':'write'} and more", "not valid JSON")]
    [InlineData("register", "{'process':0,'type':'ok','f':'write','value':'\\ud800'}", "not valid JSON")]
    [InlineData("register", "{'process':0,'type':'done','f':'write'}", "\"done\" is not an event type")]
    [InlineData("register", "{'process':0,'type':'ok'}", "\"f\" is missing")]
    [InlineData("register", "{'process':0,'f':'write'}", "\"type\" is missing")]
    [InlineData("register", "{'type':'ok','f':'write'}", "\"process\" is missing")]
    [InlineData("register", "{'process':0,'type':'ok','f':'read'}", "differs from")]
    [InlineData("register", "{'process':0,'type':'ok','f':'write','key':'y'}", "differs from")]
    [InlineData("register", "{'process':0,'type':'ok','f':'write','value':2}", "differs from")]
    [InlineData("register", "{'process':1,'type':'ok','f':'write'}", "has no operation that could end")]
    [InlineData("register", Write, "before that of line 1 has ended")]
    [InlineData("register", "{'process':1,'type':'invoke','f':'write'}", "the invoke line of \"write\" needs a value")]
    [InlineData("register", "{'process':1,'type':'invoke','f':'cas','value':3}", "[expected, new]")]
    [InlineData("register", "{'process':1,'type':'invoke','f':'add','value':3}", "expected read, write, cas")]
    [InlineData("set", "{'process':0,'type':'ok','f':'read'}", "needs an array")]
    [InlineData("queue", "{'process':1,'type':'invoke','f':'enqueue','value':1}", "line 1 also enqueues 1")]
    public void A_malformed_event_is_an_error_with_its_line(string model, string line, string problem)
    {
        string first = model == "register" ? Json(Write) : Events(model == "set" ? "0 invoke read" : "0 invoke enqueue 1")[0];
        var error = Assert.Throws<HistoryFormatException>(() => HistoryFiles.Check(model, first, "other output", Json(line)));
        Assert.Equal(3, error.Line);
        Assert.Contains(problem, error.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{'EventId':1,'LogLevel':'Information','State':{'process':1,'type':'invoke','f':'read'}}")]
    [InlineData("{'process':{'pid':7},'type':'info','message':'started'}")]
    [InlineData("{'message':'cut off")]
    [InlineData("{:process 0, :type :invoke, :f :read}")]
    [InlineData("{")]
    public void Other_output_is_no_event_and_alone_it_is_no_history(string line)
    {
        Assert.Equal(-1, EventSearch.StartIn(Json(line)));
        var error = Assert.Throws<HistoryFormatException>(() => HistoryFiles.Check("set", Json(line)));
        Assert.Equal("the history has no operation", error.Problem);
    }

    [Theory]
    [InlineData("{'a':1.50,'b':['x']}", "{'b':['\\u0078'],'a':1.5}", true)]
    [InlineData("10", "1", false)]
    [InlineData("1", "'1'", false)]
    public void Values_are_compared_by_their_content(string written, string read, bool areEqual) => Assert.Equal(
        areEqual ? Verdict.Linearizable : Verdict.NotLinearizable,
        HistoryFiles.Check(
            "register", ["Started", .. Events($"0 invoke write {written}", "0 ok write", "0 invoke read", $"0 ok read {read}")]).Verdict);

    [Theory]
    [InlineData("register", "write", "read", "'never'")]
    [InlineData("kv", "append", "get", "'never'")]
    [InlineData("set", "add", "read", "['never']")]
    [InlineData("queue", "enqueue", "dequeue", "'never'")]
    public void Many_unknown_outcomes_do_not_hide_a_violation(string model, string write, string read, string answer)
    {
        IEnumerable<string> outage = Enumerable.Range(0, 500)
            .SelectMany(value => (string[])[$"0 invoke {write} {value}", $"0 info {write}", $"1 invoke {read}", $"1 info {read}"]);
        string[] lines = Events([.. outage, $"1 invoke {read}", $"1 ok {read} {answer}"]);
        Assert.Equal(Verdict.NotLinearizable, HistoryFiles.Model(model).Judge("test", lines, new() { StepsMax = 100 }).Verdict.Verdict);
    }

    [Fact]
    public void A_set_whose_reads_exceed_the_limits_is_undecided()
    {
        string[] lines = Events("0 invoke remove 1", "0 ok remove", "0 invoke read", "0 ok read []", "0 invoke read", "0 ok read []");
        Assert.Equal(Verdict.Linearizable, HistoryFiles.Check("set", lines).Verdict);
        Assert.Equal(Verdict.Unknown, HistoryFiles.Model("set").Judge("test", lines, new() { MemoryBytesMax = 500 }).Verdict.Verdict);
    }

    /// <summary>Converts events of the form <c>PROCESS TYPE F [VALUE]</c>.</summary>
    internal static string[] Events(params string[] events) =>
    [
        .. events.Select(static text => text.Split(' ')).Select(static words =>
            Json($"{{'process':{words[0]},'type':'{words[1]}','f':'{words[2]}'{(words.Length > 3 ? $",'value':{words[3]}" : null)}}}")),
    ];

    private static string Json(string text) => text.Replace('\'', '"');
}
