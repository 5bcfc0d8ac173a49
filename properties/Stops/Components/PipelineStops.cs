using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>
/// Stops streams and their stages, one of which runs on a pool, by disposing them during a read or by stopping their owner.
/// </summary>
internal sealed class PipelineStops : DatabaseSubject
{
    private static readonly StreamOptions Options = new() { Capacity = 2, StopLimit = TimeSpan.FromSeconds(1) };

    public override string Name => "ResultStream";

    public override TimeSpan Bound => Options.StopLimit;

    public override TimeSpan? PromisedBound => new StreamOptions().StopLimit;

    public override string BoundNote => "`StopLimit`; also for its stages, which its disposal ends";

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["idle", "streaming"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

#pragma warning disable CA1001 // StopAsync releases it.
    private sealed class Component(IPlatform platform) : OwnedComponent(platform, Options.StopLimit)
#pragma warning restore CA1001
    {
        private readonly List<ResultStream<IReadOnlyList<int>>> _open = [];
        private TaskScope? _owner;
        private WorkerPool? _pool;
        private int _working;
        private bool _isStopping;

        public override int Operators => 4;

        public override string State => _open.Count > 0 ? "streaming" : "idle";

        public override async Task OperateAsync(int user)
        {
            TaskScope owner = _owner is not null && !_isStopping ? _owner : throw NotRunning();
            ResultStream<IReadOnlyList<int>> stream = ResultStream.Start<int>(
                owner, "numbers", (writer, token) => CountUpAsync(writer, user, token), Options)
                .Filter(static number => number % 5 != 0)
                .MapParallel(_pool!, 3, WorkAsync)
                .Map(static number => number * 2)
                .Batch(3);
            _open.Add(stream);
            try
            {
                while (await stream.WaitToReadAsync(StopLab.Uncancelled))
                {
                    stream.TryRead(out _);
                    await Platform.Clock.DelayAsync(TimeSpan.FromMicroseconds(200 * user), StopLab.Uncancelled);
                }
            }
            finally
            {
                await stream.DisposeAsync();
                _open.Remove(stream);
            }
        }

        public override bool IsAnswer(Exception exception) => base.IsAnswer(exception) || exception is ObjectDisposedException;

        protected override Task OpenAsync(TaskScope owner, CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _pool = new WorkerPool(Platform, owner, new WorkerPoolOptions { Workers = 2, QueueMax = 1 });
            _owner = owner.CreateChild("streams");
            return Task.CompletedTask;
        }

        protected override async Task StopOpenedAsync()
        {
            _isStopping = true;
            foreach (ResultStream<IReadOnlyList<int>> stream in _open.ToArray())
            {
                await stream.DisposeAsync();
            }

            // The stop of the pool would end what the streams have left.
            Assert.Empty(_owner?.SnapshotAlive() ?? []);
            Assert.Equal(0, _working);
            await (_pool?.StopAsync() ?? Task.CompletedTask);
        }

        private async Task CountUpAsync(ResultWriter<int> writer, int user, CancellationToken cancellation)
        {
            for (int i = 0; i < 100; i++)
            {
                await writer.WriteAsync(i, cancellation);
                await Platform.Clock.DelayAsync(TimeSpan.FromMicroseconds(100 * user), user == 2 ? StopLab.Uncancelled : cancellation);
            }
        }

        private async Task<int> WorkAsync(int number, CancellationToken cancellation)
        {
            _working++;
            try
            {
                await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(1), number % 4 == 0 ? StopLab.Uncancelled : cancellation);
                return number;
            }
            finally
            {
                _working--;
            }
        }
    }
}
