using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Json;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability;

/// <summary>The models for histories in JSON lines (docs/reference/histories.md). Two of them also read the formats of Jepsen.</summary>
internal static class WorkloadModels
{
    /// <summary>The counter of successful operations that reveal something about the state. Only these can contradict a model.</summary>
    public const string ObservationsCounter = "history.observations";

    /// <summary>The counter of histories that were not decided within the limits.</summary>
    public const string UndecidedCounter = "history.unknown";

    /// <summary>The counter of the other histories. A run may check several.</summary>
    public const string DecidedCounter = "history.decided";

    /// <summary>The number of lines in which the first event must appear for the format to be recognized as JSON.</summary>
    private const int PreambleLinesMax = 100_000;

    private delegate JudgedHistory JsonJudge(JsonHistory history, string title, JudgeLimits limits);

    public static IReadOnlyList<HistoryModel> All { get; } =
    [
        new("register", "registers with read, write and compare-and-set", JsonOr(
            FromJson(JsonRegisters.Functions, JsonRegisters.Judge),
            static (title, lines, limits) => JudgedHistory.Of(new RegisterModel(), JepsenRegisterReader.Read(lines), title, limits))),
        new("kv", "keys with get, put and append", JsonOr(
            FromJson(JsonKeyValues.Functions, JsonKeyValues.Judge),
            static (title, lines, limits) => JudgedHistory.Of(new KeyValueModel(), KeyValueReader.Read(lines), title, limits))),
        new("set", "sets with add, remove, contains and read", FromJson(JsonSets.Functions, JsonSets.Judge)),
        new("queue", "FIFO queues that deliver each value once",
            FromJson(JsonQueues.Functions, static (all, _, _) => JsonQueues.Judge(all))),
    ];

    /// <exception cref="UsageException">There is no such model. The message lists the known ones.</exception>
    public static HistoryModel Find(string name) => All.FirstOrDefault(model => model.Name == name) ?? throw new UsageException(
        $"there is no history model '{name}'; there are: {string.Join(", ", All.Select(static model => model.Name))}");

    private static Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> FromJson(
        IReadOnlyList<JsonFunction> functions, JsonJudge judge) => (title, lines, limits) =>
        {
            var history = new JsonHistory(lines, functions);
            JudgedHistory judged = judge(history, title, limits);
            return judged.With(judged.Verdict with
            {
                Operations = history.Operations.Count,
                Observations = history.Observations,
                Skipped = history.Skipped,
                Containers = history.Containers,
            });
        };

    // Reads the lines only once, because they may come from a pipe.
    private static Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> JsonOr(
        Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> json,
        Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> jepsen) => (title, lines, limits) =>
        {
            using IEnumerator<string> rest = lines.GetEnumerator();
            var first = new List<string>();
            bool isJson = false;
            while (!isJson && first.Count < PreambleLinesMax && rest.MoveNext())
            {
                first.Add(rest.Current);
                string text = LogLine.Of(rest.Current).Text;
                isJson = !JepsenHistory.IsEvent(text) && EventSearch.StartIn(text) >= 0;
            }

            return (isJson ? json : jepsen)(title, first.Concat(Remaining(rest)), limits);
        };

    private static IEnumerable<string> Remaining(IEnumerator<string> lines)
    {
        while (lines.MoveNext())
        {
            yield return lines.Current;
        }
    }
}
