using System.Text.Json;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Export;

/// <summary>Writes the JSON of Chrome's Trace Event Format. It numbers and names the tracks, and hides secrets in all text.</summary>
internal sealed class TraceEventWriter(Utf8JsonWriter json)
{
    private const int PendingBytesMax = 1 << 16;
    private const int NameLengthMax = 200;

    private readonly Dictionary<string, int> _processes = new(StringComparer.Ordinal);
    private readonly Dictionary<Track, int> _threads = [];
    private readonly Dictionary<Track, List<TimeSpan>> _laneEnds = [];

    /// <summary>
    /// Writes a slice on the first lane of its track that is free, because the format does not allow the slices of a thread to overlap
    /// partly. The slices of a track must come in the order of their beginnings.
    /// </summary>
    public void Slice(Track track, string name, TimeSpan begin, TimeSpan end, long eventNumber, string detail = "")
    {
        List<TimeSpan> ends = _laneEnds.TryGetValue(track, out List<TimeSpan>? known) ? known : _laneEnds[track] = [];
        int lane = ends.FindIndex(last => last <= begin);
        if (lane < 0)
        {
            lane = ends.Count;
            ends.Add(end);
        }

        ends[lane] = end;
        Begin("X", lane == 0 ? track : track with { Name = FormattableString.Invariant($"{track.Name} {lane + 1}") }, track.Name, begin);
        json.WriteNumber("dur", Microseconds(end - begin));
        End(name, eventNumber, detail);
    }

    /// <summary>Writes an event without a duration. A global one is drawn across all tracks.</summary>
    public void Instant(Track track, string name, TimeSpan at, long eventNumber, bool isGlobal = false)
    {
        Begin("i", track, track.Name, at);
        json.WriteString("s", isGlobal ? "g" : "t");
        End(name, eventNumber, string.Empty);
    }

    /// <summary>
    /// Writes one end of an arrow, which binds to the slice on the track's first lane that encloses its time. Chromium's DevTools also
    /// require the slice's category and its exact beginning.
    /// </summary>
    public void Flow(Track track, long id, TimeSpan at, bool isStart)
    {
        Begin(isStart ? "s" : "f", track, track.Name, at);
        json.WriteString("name", "message");
        json.WriteNumber("id", id);
        if (!isStart)
        {
            json.WriteString("bp", "e");
        }

        json.WriteEndObject();
    }

    // A decimal is exact, so that adjacent slices do not overlap by rounding.
    private static decimal Microseconds(TimeSpan time) => time.Ticks / (decimal)TimeSpan.TicksPerMicrosecond;

    private void Begin(string phase, Track track, string category, TimeSpan at)
    {
        // Readers treat the number 0 as the kernel, and a thread with the number of its process as the main thread.
        if (!_processes.TryGetValue(track.Machine, out int process))
        {
            _processes[track.Machine] = process = _processes.Count + _threads.Count + 1;
            Name("process_name", process, process, track.Machine);
        }

        if (!_threads.TryGetValue(track, out int thread))
        {
            _threads[track] = thread = _processes.Count + _threads.Count + 1;
            Name("thread_name", process, thread, track.Name);
        }

        Begin(phase, process, thread);
        json.WriteString("cat", category);
        json.WriteNumber("ts", Microseconds(at));
    }

    private void Begin(string phase, int process, int thread)
    {
        if (json.BytesPending > PendingBytesMax)
        {
            json.Flush();
        }

        json.WriteStartObject();
        json.WriteString("ph", phase);
        json.WriteNumber("pid", process);
        json.WriteNumber("tid", thread);
    }

    private void Name(string kind, int process, int thread, string name)
    {
        Begin("M", process, thread);
        json.WriteString("cat", "__metadata");
        json.WriteNumber("ts", 0);
        json.WriteString("name", kind);
        json.WriteStartObject("args");
        json.WriteString("name", name);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private void End(string name, long eventNumber, string detail)
    {
        name = Secrets.Hide(name);
        bool isLong = name.Length > NameLengthMax;
        json.WriteString("name", isLong ? $"{name.AsSpan(0, NameLengthMax)}…" : name);
        json.WriteStartObject("args");
        json.WriteNumber("event", eventNumber);
        if (isLong)
        {
            json.WriteString("text", name);
        }

        if (detail.Length > 0)
        {
            json.WriteString("detail", Secrets.Hide(detail));
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }
}
