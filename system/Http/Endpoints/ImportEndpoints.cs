// The body is first saved to a temporary file, because the importer validates all of it before changing anything and recognizes a repeated
// request by its hash. The response is sent at the end, so its status and its audit entry reflect the outcome.

using System.Text.Json;
using Microsoft.Extensions.Logging;
using SimGraph.Http.Imports;
using SimGraph.Http.Routing;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Transfer;
using SimGraph.Transfer.Importing;

namespace SimGraph.Http.Endpoints;

/// <summary>Imports uploaded files and reports their progress. Thread-safe.</summary>
internal sealed class ImportEndpoints(IPlatform platform, ClientPool clients, HttpOptions options, ILogger logger)
{
    private readonly RunningImport?[] _running = new RunningImport?[options.ImportsMax];

    public IEnumerable<HttpRoute> Routes =>
    [
        new("POST", "/import", ImportAsync)
        {
            Parameters = ["format", "label", "key", "create-ends", "edges", "name"],
            IsStream = true,
        },
        new("GET", "/imports", ListAsync),
    ];

    private async Task ImportAsync(HttpCall call)
    {
        FileFormat format = ExportEndpoints.FormatOf(call);
        bool createsEnds = call.Choice("create-ends", ("false", false), ("true", true));
        EdgeRule edges = call.Choice("edges", ("match", EdgeRule.Match), ("update", EdgeRule.Update), ("add", EdgeRule.Add));
        ImportKeys? keys = HttpCall.Checked(() => ImportKeys.Parse(call.Text("key"), createsEnds, edges));
        var running = new RunningImport(call.Text("name"));
        var connection = new PooledConnection(clients, platform.Probes);
        int slot = TakeSlot(running);
        try
        {
            ImportSummary summary;
            await using (Upload upload = await Upload.CreateAsync(platform, options, slot, call.Memory, call.Cancellation))
            {
                ImportFile[] files = await upload.ReceiveAsync(call, format, running);
                await call.BeginChangeAsync();
                var importer = new GraphImporter([connection], running, options.ImportBatchSize)
                {
                    IdBytesMax = options.ImportIdBytesMax,
                    Keys = keys,
                };
                summary = await importer.ImportAsync(files, call.Text("name"), call.Cancellation);
            }

            await RespondAsync(call, summary);
        }
        catch (ImportException exception)
        {
            throw new HttpProblemException(422, connection.HasWritten ? "import-refused" : "bad-file", exception.Message);
        }
        catch (Exception exception) when (connection.HasWritten
            && (exception is OperationCanceledException || HttpProblemException.From(exception) is { Status: >= 500 }))
        {
            throw new HttpProblemException(
                503, "unfinished", "the import was interrupted: repeat the request, here or on another node, to continue");
        }
        catch (DiskException exception)
        {
            HttpLog.UploadNotStored(logger, exception);
            throw new HttpProblemException(503, "disk-failed", $"this node cannot store the upload: {exception.Message}; ask another one");
        }
        finally
        {
            Volatile.Write(ref _running[slot], null);
        }
    }

    private Task RespondAsync(HttpCall call, ImportSummary summary)
    {
        if (summary.Before > 0)
        {
            platform.Probes.Reachable("http.import-resumed");
        }

        return call.RespondAsync(200, writer =>
        {
            writer.WriteNumber("nodes", summary.Nodes);
            writer.WriteNumber("edges", summary.Edges);
            WriteCounts(writer, "added", summary.Added);
            WriteCounts(writer, "matched", summary.Matched);
            writer.WriteBoolean("repeated", summary.WasDone);
            writer.WriteNumber("index", summary.Index);
            if (summary.Ignored.Count > 0)
            {
                WriteIgnored(writer, summary.Ignored);
            }
        }, HttpCall.IndexHeader(summary.Index));
    }

    private static void WriteCounts(Utf8JsonWriter writer, string name, (long Nodes, long Edges) counts)
    {
        writer.WriteStartObject(name);
        writer.WriteNumber("nodes", counts.Nodes);
        writer.WriteNumber("edges", counts.Edges);
        writer.WriteEndObject();
    }

    private static void WriteIgnored(Utf8JsonWriter writer, IReadOnlyList<IgnoredCount> ignored)
    {
        writer.WriteStartArray("ignored");
        foreach (IgnoredCount part in ignored)
        {
            writer.WriteStartObject();
            writer.WriteString("file", part.File);
            writer.WriteString("what", part.What);
            writer.WriteNumber("count", part.Count);
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private int TakeSlot(RunningImport running)
    {
        for (int slot = 0; slot < _running.Length; slot++)
        {
            if (Interlocked.CompareExchange(ref _running[slot], running, null) is null)
            {
                return slot;
            }
        }

        throw new HttpProblemException(503, "busy", $"{_running.Length} imports are in progress: try again, or ask another node");
    }

    private Task ListAsync(HttpCall call) => call.RespondAsync(200, writer =>
    {
        writer.WriteStartArray("imports");
        foreach (RunningImport? running in _running)
        {
            running?.Write(writer);
        }

        writer.WriteEndArray();
    });
}
