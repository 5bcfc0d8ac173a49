using System.Text.Json;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer;

namespace SimGraph.Simulation.Reports.Export;

/// <summary>Exports a run in Chrome's Trace Event Format, which Perfetto reads. Its times are virtual.</summary>
internal sealed class ChromeTrace(RecordedRun run, TraceEventWriter writer)
{
    private const string World = "world";

    // An arrow binds to a slice, so each end of a message is a very short slice. Those of the same moment follow each other.
    private static readonly TimeSpan MarkLength = TimeSpan.FromTicks(4);
    private static readonly TimeSpan MarkDistance = TimeSpan.FromTicks(5);

    /// <exception cref="IOException">The stream cannot be written.</exception>
    public static void Write(RecordedRun run, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteStartArray("traceEvents");
        var trace = new ChromeTrace(run, new TraceEventWriter(json));
        trace.WriteBands();
        trace.WriteEvents();
        trace.WriteSpans();
        trace.WriteRequests();
        trace.WriteMessages();
        trace.WriteViolation();
        json.WriteEndArray();
        json.WriteStartObject("otherData");
        json.WriteString("run", Secrets.Hide(run.Title));
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static string? TrackOf(TraceRecord happened) => happened.Kind switch
    {
        TraceKind.Fault or TraceKind.Crash or TraceKind.PowerLoss or TraceKind.Abort or TraceKind.Wipe or TraceKind.DiskLoss
            or TraceKind.ClockJump or TraceKind.ClockDrift or TraceKind.Reset or TraceKind.ConnectFailed => "faults",
        TraceKind.Note when happened.Text?.StartsWith("task started: ", StringComparison.Ordinal) is true => null,
        TraceKind.Note or TraceKind.Output or TraceKind.Phase or TraceKind.StopRequested => "log",
        TraceKind.Client => "operations",
        _ => null,
    };

    private static string NameOf(TraceRecord happened) =>
        happened.Kind is TraceKind.Note or TraceKind.Output or TraceKind.Client or TraceKind.Fault ? EventLine.DetailOf(happened)
            : $"{EventLine.NameOf(happened.Kind)} {EventLine.DetailOf(happened)}".TrimEnd();

    private TimeSpan TimeOf(long eventNumber) => run.Events[(int)eventNumber - 1].At;

    private void WriteBands()
    {
        foreach (Band band in BandReader.Read(run.Events))
        {
            (string track, string name) = band.Kind switch
            {
                BandKind.Up => ("process", EventLine.DetailOf(run.Events[(int)band.From - 1])),
                BandKind.Down => ("process", band.Text),
                BandKind.Leader or BandKind.Role => ("role", band.Text),
                _ => ("outages", band.Text),
            };
            writer.Slice(new Track(band.Machine, track), name, TimeOf(band.From), TimeOf(band.To), band.From);
        }
    }

    private void WriteEvents()
    {
        foreach (TraceRecord happened in run.Events)
        {
            if (TrackOf(happened) is { } track)
            {
                writer.Instant(new Track(happened.Machine, track), NameOf(happened), happened.At, happened.Number);
            }
        }
    }

    private void WriteSpans()
    {
        foreach (TraceRecord span in run.Events.Where(static one => one.Kind == TraceKind.Span).OrderBy(static one => one.First))
        {
            var begin = TimeSpan.FromTicks(Math.Clamp(span.First, 0, span.At.Ticks));
            writer.Slice(new Track(span.Machine, "spans"), span.Text ?? "span", begin, span.At, span.Number);
        }
    }

    /// <summary>A request lasts until its last answer arrives, or is sent if it is lost. Other requests appear only as messages.</summary>
    private void WriteRequests()
    {
        foreach (IGrouping<int, TraceMessage> answers in run.Messages.Where(static message => message.Request >= 0)
            .GroupBy(static answer => answer.Request).OrderBy(static answers => answers.Key))
        {
            (TraceMessage request, TraceMessage answer) = (run.Messages[answers.Key], answers.Last());
            if (!request.IsRoutine)
            {
                writer.Slice(
                    new Track(request.From, "requests"), $"{request.Text} → {answer.Text}{(answer.Delivered == 0 ? " (lost)" : null)}",
                    TimeOf(request.Sent), TimeOf(Math.Max(request.Sent, Math.Max(answer.Sent, answer.Delivered))), request.Sent);
            }
        }
    }

    private void WriteMessages()
    {
        Dictionary<string, TimeSpan> free = [];
        var sentAt = new TimeSpan[run.Messages.Count];
        IEnumerable<(long Event, int Position, bool IsSent)> ends = run.Messages.SelectMany(
            static (message, position) => new[] { (message.Sent, position, true), (message.Delivered, position, false) });
        foreach ((long number, int position, bool isSent) in ends.Where(static end => end.Event > 0).OrderBy(static end => end.Event))
        {
            TraceMessage message = run.Messages[position];
            var track = new Track(isSent ? message.From : message.To, "messages");
            TimeSpan earliest = isSent ? TimeSpan.Zero : sentAt[position] + MarkDistance;
            TimeSpan at = sentAt[position] = new[] { TimeOf(number), free.GetValueOrDefault(track.Machine), earliest }.Max();
            free[track.Machine] = at + MarkDistance;
            string name = !isSent ? $"from {message.From}: {message.Text}"
                : $"to {message.To}: {message.Text}{(message.Delivered == 0 ? " (not delivered)" : null)}";
            writer.Slice(track, name, at, at + MarkLength, number, isSent ? message.Detail : string.Empty);
            if (message.Delivered > 0)
            {
                writer.Flow(track, position + 1, at, isSent);
            }
        }
    }

    private void WriteViolation()
    {
        if (run.Violation is not { } violation)
        {
            return;
        }

        foreach (ConflictingOperation operation in run.Conflict?.Operations ?? [])
        {
            string name = $"{operation.Client}: {operation.Text}{(operation.IsImpossible ? " (impossible)" : null)}";
            writer.Slice(new Track(World, "conflict"), name, operation.Begin, operation.End ?? violation.At, operation.BeginEvent);
        }

        long number = run.Events.LastOrDefault(static happened => happened.Kind == TraceKind.Violation)?.Number ?? run.Events.Count;
        string text = $"VIOLATION {violation.Name}: {violation.Message}";
        writer.Instant(new Track(World, "faults"), text, violation.At, number, isGlobal: true);
    }
}
