using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the key-value store, which is a log and a tree with a write queue in front.</summary>
internal sealed class KeyValueStoreStops : DatabaseSubject
{
    private static readonly KeyValueOptions Options = new()
    {
        Tree =
            new LsmOptions { MemtableBytes = 4 << 10, ImmutableMemtablesMax = 1, LevelZeroCompactionTables = 2, LevelZeroStallTables = 3 },
        QueueLengthMax = 4,
    };

    public override string Name => "KeyValueStore";

    public override TimeSpan Bound => TaskScope.DefaultStopLimit;

    public override string BoundNote => "the limit of its `TaskScope`";

    public override IReadOnlyList<StopFault> Faults => DiskFaults;

    public override IReadOnlyList<string> States => ["starting", "writing"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : OwnedComponent(platform, TaskScope.DefaultStopLimit)
    {
        private readonly SortedSet<int> _durable = [];
        private readonly SortedSet<int> _refused = [];
        private int _written;
        private KeyValueStore? _store;

        public override int Operators => 9;

        public override string State => "writing";

        public override async Task OperateAsync(int user)
        {
            KeyValueStore store = _store ?? throw NotRunning();
            await (user switch
            {
                0 => store.GetAsync(BitConverter.GetBytes(_written / 2), null, StopLab.Uncancelled).AsTask(),
                1 => store.SyncAsync(StopLab.Uncancelled),
                2 => store.DeleteAsync("absent"u8.ToArray(), StopLab.Uncancelled),
                _ => PutAsync(store),
            });
        }

        private async Task PutAsync(KeyValueStore store)
        {
            int key = ++_written;
            try
            {
                await store.PutAsync(BitConverter.GetBytes(key), new byte[500], StopLab.Uncancelled);
                _durable.Add(key);
            }
            catch (LsmClosedException)
            {
                _refused.Add(key);
                throw;
            }
        }

        public override bool IsAnswer(Exception exception) =>
            base.IsAnswer(exception) || exception is LsmException or WriteAheadLogException;

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is LsmClosedException;

        // Every acknowledged write is present, and no refused one is.
        public override async Task AuditAsync(IPlatform platform)
        {
            await using var owner = new TaskScope(platform.Tasks, "audit");
            KeyValueStore store = await KeyValueStore.OpenAsync(platform, owner, Options, StopLab.Uncancelled);
            foreach (int key in _durable.Concat(_refused))
            {
                Assert.Equal(
                    _durable.Contains(key), (await store.GetAsync(BitConverter.GetBytes(key), null, StopLab.Uncancelled)).Found);
            }

            await store.StopAsync();
        }

        protected override async Task OpenAsync(TaskScope owner, CancellationToken cancellationToken) =>
            _store = await KeyValueStore.OpenAsync(Platform, owner, Options, cancellationToken);

        protected override Task StopOpenedAsync() => _store?.StopAsync() ?? Task.CompletedTask;
    }
}
