using SimGraph.Http;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Tests.Http;

namespace SimGraph.Tests.Stops.Components;

/// <summary>
/// Stops a node's HTTP service while it writes, reads, traverses, or sends to a slow client. The node may be stopped first.
/// </summary>
internal sealed class HttpServiceStops : DatabaseSubject
{
    private const string Scope = "http";

    // Scans of a graph that grows for the whole run would take most of its time. Later writes change a node.
    private const int NodesMax = 40;
    private const int PostsPerImport = 8;

    private static readonly string[] Pages =
        ["/labels", "/imports", "/nodes/4096", "/status", "/labels", "/health/ready", "/export", "/scan?at-least=1000000"];

    private static readonly HttpOptions Defaults = new() { Cluster = null };

    private static readonly HttpOptions Options = new()
    {
        Cluster = ClusterAround.Client(1),
        RequestLimit = TimeSpan.FromSeconds(3),
        DrainLimit = TimeSpan.FromSeconds(1),
        StopLimit = TimeSpan.FromSeconds(1),
        ClientsMax = 2,
        Workers = new() { Workers = 2 },
        Queries = new() { PageSize = 4, Stream = new() { Capacity = 4 } },
    };

    private static readonly (string Method, string Target)[] Requests =
    [
        ("GET", "/count"), ("POST", "/nodes"), ("GET", "/labels"), ("GET", "/scan"), ("GET", "/nodes?label=a"),
        ("GET", "/nodes/4096/traverse?depth=3"), ("GET", "/changes"),
    ];

    public override string Name => "HttpService";

    public override TimeSpan Bound => Options.DrainLimit + Options.StopLimit;

    public override TimeSpan? PromisedBound => Defaults.DrainLimit + Defaults.StopLimit;

    public override string BoundNote => "`DrainLimit` + `StopLimit`";

    public override TimeSpan AnswerTimeout => Options.ExplainLimit;

    // A slow client may use up the time for draining.
    public override TimeSpan BoundWithoutFault => Bound;

    public override IReadOnlyList<StopFault> Faults => NetworkFaults;

    public override IReadOnlyList<string> States => ["answering", "idle", "operations", "refusals"];

    public override double Pace => 0.4;

    public override string MachineName => "n1";

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(lab, platform);

#pragma warning disable CA1001 // CloseAsync releases it.
    private sealed class Component : StopComponent
#pragma warning restore CA1001
    {
        private readonly StopLab _lab;
        private readonly IPlatform _platform;
        private readonly TaskScope _owner;
        private readonly ChangeFeed _changes;
        private readonly ReplicaNode _node;
        private readonly HttpService _service;
        private bool _started;
        private int _answering;
        private int _created;
        private int _pages;

        public Component(StopLab lab, IPlatform platform)
        {
            _lab = lab;
            _platform = platform;
            _owner = new TaskScope(platform.Tasks, Scope);
            _changes = new ChangeFeed(platform, _owner, applied: 0, new ChangeFeedOptions());
            _node = new ReplicaNode(platform, ClusterAround.Options(1, 1), new ChangeTap(_changes)).TellToFound();
            _service = new HttpService(platform, new HttpParts(_node, _changes), Options);
        }

        public override int Operators => Requests.Length;

        public override string State => _answering > 0 ? "answering" : "idle";

        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            if (!_started)
            {
                _started = true;
                await _node.StartAsync(cancellationToken);
            }

            await OperateAsync(0);
        }

        public override async Task OperateAsync(int user)
        {
            (string method, string target) = Requests[user];
            string body = "{}";
            if (method == "POST" && ++_created > NodesMax)
            {
                (method, target, body) = ("PUT", "/nodes/12288/properties/n", "1");
            }
            else if (method == "POST" && _created % PostsPerImport == 0)
            {
                (target, body) = ("/import?format=csv", ":ID\n1\n");
            }
            else if (target == "/labels")
            {
                target = Pages[_pages++ % Pages.Length];
            }

            var exchange = new MemoryExchange(method, target, body);
            if (user == 3 && _lab.Plan.Variant % 2 == 0)
            {
                exchange.Slowly(_platform, TimeSpan.FromMilliseconds(1 << _lab.Plan.Variant));
            }

            _answering++;
            try
            {
                await _service.ServeAsync(exchange);
            }
            finally
            {
                _answering--;
            }

            if (exchange.Code == "stopping")
            {
                throw new ObjectDisposedException(nameof(HttpService), "the service stops");
            }

            if (exchange.Status >= 500 || exchange.Text.Contains("error", StringComparison.Ordinal))
            {
                throw new InvalidOperationException(exchange.Text);
            }
        }

        public override async Task StopAsync(int way)
        {
            if (way == 0 && _lab.Plan.Variant % 3 == 0)
            {
                // Requests for the node's local state then find none.
                await _node.StopAsync();
            }

            await _service.StopAsync();
        }

        public override bool IsAnswer(Exception exception) => exception is InvalidOperationException or OperationCanceledException;

        public override bool IsRefusal(Exception exception) => exception is ObjectDisposedException;

        public override bool Owns(LedgerEntry entry) => IsOfReader(entry, Scope);

        public override async Task CloseAsync()
        {
            await _node.StopAsync();
            await _owner.StopAsync();
        }
    }
}
