using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a pool with a full queue and with work that submits more work, some of which ignores cancellation for a while.</summary>
internal sealed class WorkerPoolStops : DatabaseSubject
{
    private static readonly WorkerPoolOptions Options = new() { Workers = 2, QueueMax = 2, StopLimit = TimeSpan.FromSeconds(1) };

    public override string Name => "WorkerPool";

    public override TimeSpan Bound => Options.StopLimit;

    public override TimeSpan? PromisedBound => new WorkerPoolOptions().StopLimit;

    public override string BoundNote => "`StopLimit`";

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["idle", "working"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform, disposes: lab.Plan.Variant % 2 == 1);

#pragma warning disable CA1001 // StopAsync releases it.
    private sealed class Component(IPlatform platform, bool disposes) : OwnedComponent(platform, Options.StopLimit)
#pragma warning restore CA1001
    {
        private WorkerPool? _pool;
        private int _running;

        public override int Operators => 6;

        public override string State => _running > 0 ? "working" : "idle";

        public override async Task OperateAsync(int user)
        {
            WorkerPool pool = _pool ?? throw NotRunning();
            await pool.RunAsync((worker, token) => WorkAsync(worker, user % 3, token), StopLab.Uncancelled);
        }

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is PoolClosedException;

        protected override Task OpenAsync(TaskScope owner, CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _pool = new WorkerPool(Platform, owner, Options);
            return Task.CompletedTask;
        }

        protected override Task StopOpenedAsync() =>
            (disposes ? _pool?.DisposeAsync().AsTask() : _pool?.StopAsync()) ?? Task.CompletedTask;

        private async Task WorkAsync(PoolWorker worker, int depth, CancellationToken cancellation)
        {
            _running++;
            try
            {
                await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(depth), depth == 1 ? StopLab.Uncancelled : cancellation);
                var children = new List<PoolWork>();
                for (int i = 0; i < depth; i++)
                {
                    children.Add(await worker.SubmitAsync((other, token) => WorkAsync(other, depth - 1, token), cancellation));
                }

                foreach (PoolWork child in children)
                {
                    await worker.JoinAsync(child);
                }
            }
            finally
            {
                _running--;
            }
        }
    }
}
