using System.Text;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.Importing;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Cancels an import while its lanes have requests in flight.</summary>
internal sealed class ImportStops : DatabaseSubject
{
    private const int Lanes = 8;
    private const string JsonHeader = """{"format":"simgraph-graph","version":1,"nodes":200,"edges":0,"indexes":0}""";

    private static readonly (FileFormat Format, string Head, Func<int, string> Line, string Tail)[] Files =
    [
        (FileFormat.VertexList, string.Empty, static number => $"{number}", string.Empty),
        (FileFormat.Csv, ":ID\n", static number => $"{number}", string.Empty),
        (FileFormat.JsonLines, JsonHeader + "\n", static number => $$$"""{"node":"{{{number}}}","labels":[],"properties":{}}""", "\n"),
        (FileFormat.GraphMl, "<graphml><graph>", static number => $"<node id='{number}'/>", "</graph></graphml>"),
    ];

    public override string Name => "GraphImporter";

    public override TimeSpan Bound => TimeSpan.Zero;

    public override string BoundNote => "ended by its token";

    public override IReadOnlyList<StopFault> Faults => NetworkFaults;

    public override IReadOnlyList<string> States => ["writing in several lanes"];

    public override double Pace => 0.03;

    public override async Task PrepareAsync(StopLab lab)
    {
        ClusterAround.BootNode(lab, ClusterAround.Options(1, 1));
        await lab.DelayAsync(TimeSpan.FromSeconds(1.5));
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(lab, platform);

    private sealed class Component(StopLab lab, IPlatform platform) : CancelledCall
    {
        private readonly List<Task> _writes = [];

        public override string State => PendingWrites > 1 ? "writing in several lanes" : "running";

        private int PendingWrites => _writes.Count(static write => !write.IsCompleted);

        public override bool IsAnswer(Exception exception) => ClusterAround.IsUnanswered(exception);

        protected override async Task RunAsync(CancellationToken stopping)
        {
            (FileFormat format, string head, Func<int, string> line, string tail) = Files[lab.Plan.Variant % Files.Length];
            byte[] bytes = Encoding.UTF8.GetBytes(head + string.Join('\n', Enumerable.Range(1, 200).Select(line)) + tail);
            List<Stream> streams = [];
            Stream Open()
            {
                streams.Add(new MemoryStream(bytes));
                return streams[^1];
            }

            var file = new ImportFile("graph", format, Tag: null, Open);
            GraphClient[] clients = [.. Enumerable.Range(0, Lanes).Select(_ => new GraphClient(platform, ClusterAround.Client(1)))];
            IGraphConnection[] connections = [.. clients.Select(client => new RecordedConnection(new ClusterConnection(client), _writes))];
            try
            {
                ImportKeys? keys = ImportKeys.Parse(format == FileFormat.VertexList ? "id" : null);
                await new GraphImporter(connections, batchOperations: 1) { Keys = keys }.ImportAsync([file], name: null, stopping);
            }
            finally
            {
                // The check comes first, because the stop of a client ends its request.
                lab.Require(PendingWrites == 0, "stop.call-pending", "the import has ended, but a write of one of its lanes has not");
                lab.Require(!streams.Exists(static stream => stream.CanRead), "stop.not-released", "the import has not closed its file");
                foreach (GraphClient client in clients)
                {
                    await client.StopAsync();
                }
            }
        }
    }

    private sealed class RecordedConnection(IGraphConnection inner, List<Task> writes) : IGraphConnection
    {
        public Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken)
        {
            Task<GraphOutcome> write = inner.WriteAsync(command, cancellationToken);
            writes.Add(write);
            return write;
        }

        public Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken) =>
            inner.ReadAsync(query, cancellationToken);
    }
}
