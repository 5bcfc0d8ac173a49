// Script/data.js describes this format. Tables are stored as columns, and numbers that grow as differences, because both compress well.

using System.IO.Compression;
using System.Text.Json;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Viewer;

/// <summary>Encodes a run for the page's script. It never reads the bytes of a send.</summary>
internal sealed class PageData(Utf8JsonWriter json)
{
    // The details of all messages share this many characters, so that large bodies cannot make the page large.
    private const int DetailsBudget = 6_000_000;
    private const int DetailLengthMin = 80;
    private readonly PageStrings _strings = new();

    public static byte[] Encode(RecordedRun run, string heading, string verdict) =>
        Compress(json => new PageData(json).WritePage(run, heading, verdict));

    /// <summary>Returns JSON, compressed with gzip.</summary>
    public static byte[] Compress(Action<Utf8JsonWriter> write)
    {
        using var bytes = new MemoryStream();
        using (var gzip = new GZipStream(bytes, CompressionLevel.Optimal, leaveOpen: true))
        using (var json = new Utf8JsonWriter(gzip))
        {
            write(json);
        }

        return bytes.ToArray();
    }

    private static string TextOf(TraceRecord record) => record switch
    {
        { Kind: TraceKind.Violation or TraceKind.Role or TraceKind.Span, Text: { } text } => text,
        { Text: { } text } when text.Contains('\n', StringComparison.Ordinal) => text,
        _ => EventLine.DetailOf(record),
    };

    private void WritePage(RecordedRun run, string heading, string verdict)
    {
        json.WriteStartObject();
        Text("heading", heading);
        Text("verdict", verdict);
        Text("faults", run.Violation is null ? string.Empty : run.Story.Faults);
        WriteRun("run", run);
        if (run.Similar is { } similar)
        {
            json.WriteStartObject("similar");
            Text("difference", similar.Difference);
            json.WriteNumber("failingEvent", similar.FailingEvent);
            json.WriteNumber("passingEvent", similar.PassingEvent);
            WriteRun("run", similar.Passing);
            json.WriteEndObject();
        }

        if (run.Conflict is { } conflict)
        {
            Text("explanation", conflict.Explanation);
            Table(
                "conflict", conflict.Operations, ("client", call => _strings.Add(call.Client)), ("text", call => _strings.Add(call.Text)),
                ("begin", static call => call.Begin.Ticks), ("end", static call => call.End?.Ticks ?? -1),
                ("beginEvent", static call => call.BeginEvent), ("endEvent", static call => call.EndEvent),
                ("impossible", static call => call.IsImpossible ? 1 : 0));
        }

        json.WriteStartArray("strings");
        foreach (string text in _strings.Texts)
        {
            json.WriteStringValue(text);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private void WriteRun(string name, RecordedRun run)
    {
        json.WriteStartObject(name);
        Text("title", run.Title);
        Text("repeat", run.Repeat);
        Text("break", run.Break);
        json.WriteBoolean("failed", run.Violation is not null);
        Story story = run.Violation is null ? new([], 0) : run.Story;
        json.WriteNumber("start", story.StartEvent);
        json.WriteBoolean("isDeciding", story.IsDeciding);
        Table(
            "story", story.Lines, ("event", static line => line.Event), ("at", static line => line.At.Ticks),
            ("text", line => _strings.Add(line.Text)));
        WriteEvents(run.Events);
        WriteMessages(ExchangeReader.Pair(run.Messages));
        Table(
            "bands", BandReader.Read(run.Events), ("machine", band => _strings.Add(band.Machine)),
            ("kind", band => _strings.Add(band.Kind.ToString().ToLowerInvariant())), ("text", band => _strings.Add(band.Text)),
            ("from", static band => band.From), ("to", static band => band.To));
        json.WriteEndObject();
    }

    private void WriteEvents(IReadOnlyList<TraceRecord> events) => Table(
        "events", events, ("at", Differences<TraceRecord>(static record => record.At.Ticks)),
        ("step", Differences<TraceRecord>(static record => record.Step)),
        ("cause", static record => record.Cause > 0 ? record.Number - record.Cause : 0),
        ("machine", record => _strings.Add(record.Machine)), ("kind", record => _strings.Add(EventLine.NameOf(record.Kind))),
        ("text", record => _strings.Add(TextOf(record))), ("task", record => _strings.Add(record.Task)),
        ("stack", record => _strings.Add(record.Stack)),
        ("lasted", static record => record.Kind == TraceKind.Span ? Math.Clamp(record.At.Ticks - record.First, 0, record.At.Ticks) : 0));

    private void WriteMessages(TraceMessage[] messages)
    {
        int detailMax = Math.Clamp(DetailsBudget / Math.Max(1, messages.Length), DetailLengthMin, PageStrings.LengthMax);
        Table(
            "messages", messages, ("sent", Differences<TraceMessage>(static message => message.Sent)),
            ("delivered", static message => message.Delivered > 0 ? message.Delivered - message.Sent : -1),
            ("from", message => _strings.Add(message.From)), ("to", message => _strings.Add(message.To)),
            ("text", message => _strings.Add(message.Text)), ("detail", message => _strings.Add(message.Detail, detailMax)),
            ("protocol", message => _strings.Add(message.Protocol)),
            ("request", message => message.Request >= 0 ? message.Sent - messages[message.Request].Sent : 0),
            ("flags", static message => (message.IsAnswer ? 1 : 0) | (message.IsError ? 2 : 0) | (message.IsRoutine ? 4 : 0)));
    }

    private static Func<T, long> Differences<T>(Func<T, long> valueOf)
    {
        long last = 0;
        return row =>
        {
            long before = last;
            last = valueOf(row);
            return last - before;
        };
    }

    private void Text(string name, string text) => json.WriteNumber(name, _strings.Add(text));

    private void Table<T>(string name, IReadOnlyList<T> rows, params (string Name, Func<T, long> ValueOf)[] columns)
    {
        json.WriteStartObject(name);
        foreach ((string column, Func<T, long> valueOf) in columns)
        {
            json.WriteStartArray(column);
            foreach (T row in rows)
            {
                json.WriteNumberValue(valueOf(row));
            }

            json.WriteEndArray();
            json.Flush();
        }

        json.WriteEndObject();
    }
}
