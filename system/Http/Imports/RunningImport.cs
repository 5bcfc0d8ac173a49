using System.Text.Json;
using SimGraph.Transfer.Importing;

namespace SimGraph.Http.Imports;

/// <summary>The progress of one import. Thread-safe.</summary>
internal sealed class RunningImport(string? name) : IProgress<ImportProgress>
{
    private readonly object _gate = new();
    private ImportProgress? _progress;
    private long _bytes;

    /// <summary>Records the total number of body bytes received so far.</summary>
    public void Received(long bytes) => Volatile.Write(ref _bytes, bytes);

    public void Report(ImportProgress value)
    {
        lock (_gate)
        {
            _progress = value;
        }
    }

    public void Write(Utf8JsonWriter writer)
    {
        lock (_gate)
        {
            writer.WriteStartObject();
            writer.WriteString("name", name);
            writer.WriteString("phase", _progress switch { null => "receiving", { IsChecking: true } => "checking", _ => "writing" });
            writer.WriteNumber("bytes", Volatile.Read(ref _bytes));
            writer.WriteNumber("elements", _progress is { } progress ? progress.Nodes + progress.Edges : 0);
            if (_progress is { IsChecking: false } writing)
            {
                writer.WriteNumber("total", writing.AllNodes + writing.AllEdges);
            }

            writer.WriteEndObject();
        }
    }
}
