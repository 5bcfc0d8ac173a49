using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the scope of vector indexes while they are built, follow changes and are evicted. Their feed and tree live on.</summary>
internal sealed class VectorIndexStops : DatabaseSubject
{
    private const ulong Nodes = 20;

    public override string Name => "VectorIndexCache";

    public override TimeSpan Bound => TimeSpan.FromSeconds(1);

    public override TimeSpan? PromisedBound => TaskScope.DefaultStopLimit;

    public override string BoundNote => "ended by its owner, within the limit of its `TaskScope`";

    public override IReadOnlyList<StopFault> Faults => [StopFault.SlowDisk];

    public override IReadOnlyList<string> States => ["building", "following"];

    public override double Pace => 0.02;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : StopComponent
    {
        private Task _opening = Task.CompletedTask;
        private GraphStore? _store;
        private VectorIndexCache? _cache;
        private ulong _applied = Nodes;
        private int _found;
        private bool _isBuilding;

        public override int Operators => 1;

        public override string State => _isBuilding ? "building" : "following";

        private TaskScope Owner { get; } = new(platform.Tasks, "queries");

        private TaskScope Support { get; } = new(platform.Tasks, "support");

        private ChangeFeed? Feed { get; set; }

        public override Task StartAsync(CancellationToken cancellationToken) =>
            Owner.Stopping.IsCancellationRequested ? throw NotRunning() : _opening = OpenAsync();

        public override Task OperateAsync(int user)
        {
            VectorIndexCache cache = _cache ?? throw NotRunning();

            // Every third hit moves on to a new key, which in time evicts an index.
            _isBuilding = cache.FindOrBuild(_store!, new VectorTarget($"v{_found / 3}", [1, 1])) is null;
            if (_isBuilding && Owner.Stopping.IsCancellationRequested)
            {
                throw NotRunning();
            }

            _found += _isBuilding ? 0 : 1;
            _applied++;
            Feed!.Applied(_applied, NodeAt(_applied), GraphOutcome.Applied([OperationResult.OfElement(new ElementId(_applied))]));
            return Task.CompletedTask;
        }

        public override Task BeforeStopAsync() => _opening;

        public override Task StopAsync(int way) => Owner.StopAsync();

        public override bool IsAnswer(Exception exception) => false;

        public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;

        // The subscriptions run in the scope of the feed, but belong to the indexes.
        public override bool Owns(LedgerEntry entry) =>
            entry.Kind == LedgerKind.Task && !entry.Name.StartsWith("support/lsm", StringComparison.Ordinal);

        public override Task CloseAsync() => Support.StopAsync();

        private static OperationCanceledException NotRunning() => new("the indexes are not open, or have stopped");

        private static GraphCommand NodeAt(ulong index) =>
            new(new CreateNode(LabelSet.Empty, PropertyMap.Of(("v0", PropertyValue.FromVector([1, index])))));

        private async Task OpenAsync()
        {
            LsmTree tree = await LsmTree.OpenAsync(platform, Support, new LsmOptions(), StopLab.Uncancelled);
            _store = new GraphStore(tree, platform.Probes);
            await _store.LoadAsync(StopLab.Uncancelled);
            for (ulong index = 1; index <= Nodes; index++)
            {
                var batch = new WriteBatch();
                await _store.PrepareAsync(NodeAt(index), index, batch, StopLab.Uncancelled);
                await tree.ApplyAsync(batch, index, StopLab.Uncancelled);
                _store.Applied();
            }

            // The first build must wait for the disk.
            await tree.FlushAsync(StopLab.Uncancelled);
            Feed = new ChangeFeed(platform, Support, Nodes, new ChangeFeedOptions());
            _cache = new VectorIndexCache(Owner, Feed);
        }
    }
}
