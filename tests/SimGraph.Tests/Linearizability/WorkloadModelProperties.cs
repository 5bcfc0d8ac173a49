using System.Text.Json;
using SimGraph.Simulation.Linearizability;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>
/// Compares the verdicts on random histories in JSON with the definition of linearizability. The oracle shares no code with the models:
/// its state is the content of the object as text, with one character for each element.
/// </summary>
public sealed class WorkloadModelProperties
{
    private const int Histories = 1000;
    private const int Clients = 3;
    private const int Pending = int.MaxValue;

    [Theory]
    [InlineData("register", "read read write write cas")]
    [InlineData("kv", "get get get put append append delete")]
    [InlineData("set", "read read contains add add remove")]
    [InlineData("set", "read read add")]
    [InlineData("queue", "enqueue dequeue")]
    public void The_verdict_agrees_with_brute_force(string model, string functions)
    {
        int linearizable = 0;
        for (int seed = 0; seed < Histories; seed++)
        {
            (List<string> lines, List<Call> calls) = Generate(new Random(seed), functions.Split(' '), model);

            // The set promises linearizability for each element.
            bool expected = model == "set" ? "abc".All(element => Explains([.. About(calls, $"{element}")], string.Empty))
                : Explains(calls, string.Empty);
            JudgedHistory judged = HistoryFiles.Model(model).Judge("test", lines, new JudgeLimits());
            Assert.True(judged.Verdict.Verdict == (expected ? Verdict.Linearizable : Verdict.NotLinearizable), string.Join('\n', lines));
            Assert.Equal(expected, judged.Explain(new JudgeLimits(), isDrawn: false).Explanation is null);
            linearizable += expected ? 1 : 0;
        }

        Assert.InRange(linearizable, Histories / 10, Histories * 9 / 10);
    }

    private static IEnumerable<Call> About(List<Call> calls, string element) => calls
        .Where(call => call.Function == "read" || call.Argument == element)
        .Select(call => call.Function == "read" ? call with { Result = string.Concat(call.Result.Where(element.Contains)) } : call);

    private static bool Explains(List<Call> rest, string state) => rest.TrueForAll(static call => call.End == Pending)
        || rest.Exists(call => rest.TrueForAll(other => other.End > call.Start) && Apply(state, call) is var (next, result)
            && (call.End == Pending || result == call.Result) && Explains(rest.FindAll(other => other != call), next));

    private static (string State, string Result) Apply(string state, Call call) => call.Function switch
    {
        "write" or "put" => (call.Argument, string.Empty),
        "delete" => (string.Empty, string.Empty),
        "cas" => state == call.Expected ? (call.Argument, string.Empty) : (state, "mismatch"),
        "append" or "enqueue" => (state + call.Argument, string.Empty),
        "add" => (state.Contains(call.Argument, StringComparison.Ordinal) ? state : state + call.Argument, string.Empty),
        "remove" => (state.Replace(call.Argument, string.Empty, StringComparison.Ordinal), string.Empty),
        "contains" => (state, state.Contains(call.Argument, StringComparison.Ordinal) ? "yes" : string.Empty),
        "dequeue" => state.Length == 0 ? (state, state) : (state[1..], state[..1]),
        _ => (state, state),
    };

    // Operations take effect on a real object at their answer or never, and the object sometimes misbehaves.
    private static (List<string> Lines, List<Call> Calls) Generate(Random random, string[] functions, string model)
    {
        var lines = new List<string>();
        var calls = new List<Call>();
        var open = new Call?[Clients];
        string state = string.Empty;
        for (int steps = random.Next(8, 22); steps > 0; steps--)
        {
            int client = random.Next(Clients);
            if (open[client] is not { } call)
            {
                string argument = $"{(char)('a' + (model == "queue" ? lines.Count : random.Next(3)))}";
                call = new Call(functions[random.Next(functions.Length)], argument, Letter(random), string.Empty, lines.Count, Pending);
                open[client] = call;
                lines.Add(Line(client, "invoke", call, call.Function == "cas" ? new[] { OrNull(call.Expected), argument } : argument));
                continue;
            }

            state = random.Next(14) switch
            {
                0 => string.Concat(state.Reverse()),
                1 => state[Math.Min(1, state.Length)..],
                2 => model == "register" ? Letter(random) : state + Letter(random),
                _ => state,
            };
            (string next, string result) = Apply(state, call);
            string type = random.Next(5) == 0 ? "info" : result == "mismatch" || random.Next(12) == 0 ? "fail" : "ok";
            state = type == "ok" || random.Next(2) == 0 ? next : state;
            calls.AddRange(type == "fail" ? [] : [call with { Result = result, End = type == "ok" ? lines.Count : Pending }]);
            lines.Add(Line(client, type, call, ValueOf(model, call, result)));
            open[client] = null;
        }

        return (lines, [.. calls, .. open.OfType<Call>()]);
    }

    private static object? ValueOf(string model, Call call, string result) => call.Function switch
    {
        "contains" => result == "yes",
        "read" when model == "set" => result.ToCharArray(),
        _ => OrNull(result),
    };

    private static string Letter(Random random) => random.Next(4) is < 3 and var number ? $"{(char)('a' + number)}" : string.Empty;

    private static string? OrNull(string text) => text.Length == 0 ? null : text;

    private static string Line(int process, string type, Call call, object? value) =>
        JsonSerializer.Serialize(new { process, type, f = call.Function, value });

    private sealed record Call(string Function, string Argument, string Expected, string Result, int Start, int End);
}
