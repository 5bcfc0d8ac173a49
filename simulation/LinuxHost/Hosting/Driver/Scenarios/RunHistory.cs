// One event of a history may have 1 MiB, and all events 128 MiB.
//
// A history is judged if its run has otherwise passed. If it is not decided within 5 million steps and 256 MiB, the run passes with the
// counter history.unknown, and a single run prints a warning. A campaign is inconclusive if none of its histories was decided, or if none
// has a successful read (history.observations).

using System.Globalization;
using System.Text.Json;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Json;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Collects the history from the output of one run, and judges it. Runs in the parent process.</summary>
/// <param name="model">The name of the model; null if the run has no history.</param>
/// <param name="print">Receives all other output.</param>
internal sealed class RunHistory(string? model, Action<string> print)
{
    private const int CharactersMax = 128 << 20;
    private const int QuotedLengthMax = 300;

    private readonly List<string> _lines = [];
    private readonly Dictionary<string, string> _boots = new(StringComparer.Ordinal);
    private readonly HistoryTimes _times = new();
    private TraceRecord? _latest;
    private long _characters;
    private string? _misplaced;

    /// <summary>In steps and bytes, not in real time, so that the verdict depends only on the seed.</summary>
    public JudgeLimits Limits { get; init; } = new() { StepsMax = 5_000_000, MemoryBytesMax = 256L << 20 };

    /// <summary>The events, each with its machine, boot and virtual time.</summary>
    public IReadOnlyList<string> Lines => _lines;

    /// <exception cref="UsageException">A plan names an unknown model.</exception>
    public static void CheckModels(IEnumerable<HostedPlan> plans)
    {
        foreach (string name in plans.Select(static plan => plan.EffectiveHistoryModel()).OfType<string>())
        {
            _ = WorkloadModels.Find(name);
        }
    }

    /// <summary>Takes the events of a recorded run. Each printed line follows its event.</summary>
    public void Observe(TraceRecord happened) => _latest = happened.Kind == TraceKind.Output ? happened : _latest;

    /// <summary>Takes a line as <see cref="Guest.Runtime.Channel.ParentChannel"/> sends it.</summary>
    public void Add(string line)
    {
        if (line is not [ChannelMarks.MayBeEvent, ..] || line.Split(ChannelMarks.MayBeEvent, 3) is not [_, var boot, var printed]
            || printed.TrimStart().Split(' ', 4) is not [var seconds, var machine, "|", var content])
        {
            print(line);
            return;
        }

        // A line without a line break has no boot. The end of its process may have cut it off, which is no fault of the program.
        string text = LogLine.Of(content).Text.Trim();
        int start = EventSearch.StartIn(text);
        if (start < 0 || (boot.Length == 0 && !text.EndsWith('}')))
        {
            print(printed);
        }
        else if (start > 0 || text[0] != '{')
        {
            // A logger writes later, so the place of such a line among the events proves nothing.
            _misplaced ??= text;
            print(printed);
        }
        else if ((_characters += text.Length) <= CharactersMax)
        {
            boot = _boots[machine] = boot.Length > 0 ? boot : _boots.GetValueOrDefault(machine, "1");
            _lines.Add($$"""{"machine":"{{JsonEncodedText.Encode(machine)}}","boot":{{boot}},"seconds":{{seconds}},{{text[1..]}}""");
            if (_latest is not null)
            {
                _times.Add(_lines.Count, _latest.At, _latest.Number);
            }
        }
    }

    /// <summary>Adds the verdict and the counters of the history to a run that has passed so far.</summary>
    public RunResult Judge(RunResult result)
    {
        if (model is null || result is not { Violation: null, Stopped: false })
        {
            return result;
        }

        if (_characters > CharactersMax)
        {
            return Failed(result, ViolationClass.Harness, "history.too-long", $"the history has more than {CharactersMax >> 20} MiB");
        }

        if (_misplaced is not null)
        {
            return Failed(
                result, ViolationClass.Harness, "history.malformed",
                $"a line has an event among other text, or only a part of one; print each event alone on one line\n  {Quote(_misplaced)}");
        }

        if (_lines.Count == 0)
        {
            return Failed(
                result, ViolationClass.Harness, "history.empty",
                $"the history model is '{model}', but no program wrote an operation to standard output. Each event is one line, such as "
                    + """{"process":0,"type":"invoke","f":"read"}; see docs/reference/histories.md""");
        }

        try
        {
            return Conclude(result, WorkloadModels.Find(model).Judge("history", _lines, Limits));
        }
        catch (HistoryFormatException exception)
        {
            return Failed(
                result, ViolationClass.Harness, "history.malformed",
                string.Create(CultureInfo.InvariantCulture, $"line {exception.Line} of the history: {exception.Problem}\n  ")
                    + Quote(_lines[exception.Line - 1]));
        }
    }

    private static string Quote(string line) => line.Length > QuotedLengthMax ? $"{line[..QuotedLengthMax]}…" : line;

    private static RunResult Failed(RunResult result, ViolationClass kind, string name, string message, HistoryConflict? conflict = null) =>
        result with { Violation = new Violation(kind, name, message, result.Steps, result.VirtualTime) { Conflict = conflict } };

    private RunResult Conclude(RunResult result, JudgedHistory judged)
    {
        HistoryReport report = judged.Verdict;
        RunResult counted = result with
        {
            Counters = new SortedDictionary<string, long>(result.Counters.ToDictionary(), StringComparer.Ordinal)
            {
                ["history.operations"] = report.Operations,
                [WorkloadModels.ObservationsCounter] = report.Observations,
                [WorkloadModels.UndecidedCounter] = report.Verdict == Verdict.Unknown ? 1 : 0,
                [WorkloadModels.DecidedCounter] = report.Verdict == Verdict.Unknown ? 0 : 1,
            },
        };
        if (report.Verdict == Verdict.NotLinearizable)
        {
            HistoryReport explained = judged.Explain(Limits, isDrawn: false);
            return Failed(
                counted, ViolationClass.Safety, "history.not-linearizable",
                $"{explained.Explanation}\n`simgraph repro RECORDING --history FILE` writes these lines.", _times.Place(explained.Core));
        }

        string? caveat = report.Verdict == Verdict.Unknown ? "was not decided within the limits"
            : report.Observations == 0 ? "has no successful read" : null;
        if (caveat is not null)
        {
            double seconds = result.VirtualTime.TotalSeconds;
            print(string.Create(CultureInfo.InvariantCulture, $"{seconds,9:0.0000} world | The history {caveat}, so it proves nothing."));
        }

        return counted;
    }
}
