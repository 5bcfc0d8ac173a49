using System.Globalization;
using SimGraph.Simulation.Linearizability.Formats;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>The operations of a history in JSON lines. The line number serves as the time.</summary>
internal sealed class JsonHistory
{
    private readonly IReadOnlyList<JsonFunction> _functions;
    private readonly HistoryBuilder<JsonCall> _builder = new();
    private readonly Dictionary<string, int> _clients = new(StringComparer.Ordinal);
    private readonly Dictionary<int, string> _names = [];
    private readonly SortedSet<string> _containers = new(StringComparer.Ordinal);
    private int _spareClient;

    /// <param name="lines">Events, and other lines, which are skipped and counted.</param>
    /// <param name="functions">The operations of the model.</param>
    /// <exception cref="HistoryFormatException">An event is malformed, or there is none.</exception>
    public JsonHistory(IEnumerable<string> lines, IReadOnlyList<JsonFunction> functions)
    {
        _functions = functions;
        int number = 0;
        foreach (string line in lines)
        {
            number++;
            Read(number, LogLine.Of(line));
        }

        Operations = _builder.IsEmpty ? throw new HistoryFormatException(Math.Max(1, number), "the history has no operation")
            : _builder.Build(static _ => false);
    }

    /// <summary>The operations that have not failed, in call order.</summary>
    public IReadOnlyList<Operation<JsonCall>> Operations { get; }

    /// <summary>The number of successful operations that reveal something about the state.</summary>
    public int Observations { get; private set; }

    /// <summary>The lines without an event, except empty ones.</summary>
    public SkippedLines Skipped { get; private set; }

    /// <summary>The containers whose names precede events.</summary>
    public IReadOnlyCollection<string> Containers => _containers;

    /// <summary>Says which process each client is, unless its number already does. Each line starts with a line break.</summary>
    public string Legend(IEnumerable<int> clients) => string.Concat(
        from client in clients.Distinct().Order()
        let number = client.ToString(CultureInfo.InvariantCulture)
        where _names[client] != number
        select $"\nClient {number} is process {_names[client]}.");

    private void Read(int number, LogLine line)
    {
        ReadOnlySpan<char> text = line.Text.AsSpan().TrimStart();
        bool isComment = text is ['#', ' ' or '\t', ..] or ['/', '/', ..];
        int start = isComment ? -1 : EventSearch.StartIn(line.Text);
        if (start < 0)
        {
            Skipped = string.IsNullOrWhiteSpace(line.Text) ? Skipped : Skipped.And(number);
            return;
        }

        // Both readings can hide a wrong answer: an added operation may explain it, and a dropped one may be it.
        if (text is ['#', ..])
        {
            throw new HistoryFormatException(
                number, "this event follows '#', which may be a comment or a progress bar; remove it, or begin a comment with '# '");
        }

        JsonEvent read = JsonEvent.Parse(number, line.Text[start..]);
        if (line.Container is { } container)
        {
            _containers.Add(container);
        }

        if (line.IsOfReplica && read.Origin.Length == 0)
        {
            read = read with { Origin = $" on {line.Container}" };
        }

        Add(number, read);
    }

    private void Add(int line, JsonEvent read)
    {
        JsonFunction function = _functions.FirstOrDefault(known => known.Name == read.Function) ?? throw new HistoryFormatException(
            line, $"there is no operation \"{read.Function}\"; expected {string.Join(", ", _functions.Select(static one => one.Name))}");
        int client = ClientOf(read);
        if (read.Type == "invoke")
        {
            Require(line, read, function.Argument, read.Value);
            _builder.Call(line, client, new JsonCall(read.Function, read.Key, read.Value ?? JsonDatum.Null, JsonDatum.Null));
            return;
        }

        if (read.Type is not ("ok" or "fail" or "info"))
        {
            throw new HistoryFormatException(line, $"\"{read.Type}\" is not an event type; expected invoke, ok, fail or info");
        }

        JsonCall asked = _builder.Asked(line, client);
        JsonDatum value = read.Value ?? JsonDatum.Null;
        bool repeats = read.Type == "ok" && function is { Argument: not null, Result: null } && !value.IsNull;
        if (asked.Function != read.Function || (read.Key ?? asked.Key) != asked.Key || (repeats && value.Text != asked.Argument.Text))
        {
            throw new HistoryFormatException(line, "\"f\", \"key\" or \"value\" differs from that of this process's invocation");
        }

        switch (read.Type)
        {
            case "ok":
                Require(line, read, function.Result, value);
                _builder.Return(line, client, call => call with { Result = value });
                Observations += function.Observes ? 1 : 0;
                break;
            case "fail":
                _builder.Drop(line, client);
                break;
            default:
                _builder.GiveUp(line, client);
                break;
        }
    }

    private static void Require(int line, JsonEvent read, JsonShape? shape, JsonDatum? value)
    {
        if (shape is not null && (value is null || !shape.Accepts(value)))
        {
            throw new HistoryFormatException(line, $"the {read.Type} line of \"{read.Function}\" needs {shape.Description}");
        }
    }

    // A process keeps its number unless another one, such as that of another machine, already has it.
    private int ClientOf(JsonEvent read)
    {
        string name = read.Process.Text + read.Origin;
        if (_clients.TryGetValue(name, out int client))
        {
            return client;
        }

        if (!int.TryParse(read.Process.Text, NumberStyles.None, CultureInfo.InvariantCulture, out client) || _names.ContainsKey(client))
        {
            while (_names.ContainsKey(_spareClient))
            {
                _spareClient++;
            }

            client = _spareClient;
        }

        _names.Add(client, name);
        return _clients[name] = client;
    }
}
