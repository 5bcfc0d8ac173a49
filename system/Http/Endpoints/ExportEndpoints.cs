using SimGraph.Http.Json;
using SimGraph.Http.Routing;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Transfer;
using SimGraph.Transfer.Exporting;

namespace SimGraph.Http.Endpoints;

/// <summary>Streams a snapshot of this node's graph as a file. An export that fails midway aborts the connection.</summary>
internal sealed class ExportEndpoints(LocalGraph graph, HttpOptions options)
{
    public IEnumerable<HttpRoute> Routes =>
        [new("GET", "/export", ExportAsync) { Parameters = ["format", "of", .. LocalGraph.Parameters], IsStream = true }];

    public static FileFormat FormatOf(HttpCall call) =>
        call.Choice("format", ("jsonl", FileFormat.JsonLines), ("csv", FileFormat.Csv), ("graphml", FileFormat.GraphMl));

    private async Task ExportAsync(HttpCall call)
    {
        FileFormat format = FormatOf(call);
        using var buffer = new MemoryStream();
        Stream[] targets = (format, call.Text("of")) switch
        {
            (FileFormat.Csv, "nodes") => [buffer, Stream.Null],
            (FileFormat.Csv, "edges") => [Stream.Null, buffer],
            (not FileFormat.Csv, null) => [buffer],
            _ => throw HttpProblemException.BadRequest("format=csv needs of=nodes or of=edges; the other formats take no 'of'"),
        };
        GraphStore store = await graph.WaitAsync(call);
        using LsmSnapshot snapshot = store.TakeSnapshot();
        bool hasBegun = false;

        async ValueTask SendAsync(int bytesMin)
        {
            call.Cancellation.ThrowIfCancellationRequested();
            if (buffer.Length < bytesMin)
            {
                return;
            }

            if (!hasBegun)
            {
                hasBegun = true;
                await call.Exchange.BeginAsync(HeadOf(format, snapshot.Sequence), call.Cancellation);
            }

            ReadOnlyMemory<byte> bytes = buffer.GetBuffer().AsMemory(0, (int)buffer.Length);
            await call.Exchange.WriteAsync(
                format == FileFormat.JsonLines ? LargeIntegers.AsPreferred(call.Exchange, bytes) : bytes, call.Cancellation);
            buffer.SetLength(0);
        }

        try
        {
            var scan = new GraphScan(store, snapshot, () => SendAsync(options.ExportChunkBytes), call.Reader);
            await scan.WriteAsync(GraphFileWriter.Of(format, targets), call.Cancellation);
        }
        catch (ArgumentException exception) when (format == FileFormat.GraphMl)
        {
            throw new HttpProblemException(422, "refused", $"XML cannot hold a key or type of this graph, use jsonl: {exception.Message}");
        }

        await SendAsync(1);
    }

    private static HttpHead HeadOf(FileFormat format, ulong index)
    {
        string type = format switch
        {
            FileFormat.JsonLines => "application/x-ndjson",
            FileFormat.Csv => "text/csv; charset=utf-8",
            _ => "application/graphml+xml",
        };
        return new HttpHead(200, type, null) { Headers = [HttpCall.IndexHeader(index)] };
    }
}
