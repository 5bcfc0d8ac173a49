using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the tree, directly or through its owner, while it writes, stalls, flushes, compacts and reads.</summary>
internal sealed class LsmTreeStops : DatabaseSubject
{
    private static readonly LsmOptions Options = new()
    {
        MemtableBytes = 4 << 10, ImmutableMemtablesMax = 1, LevelZeroCompactionTables = 2, LevelZeroStallTables = 3,
        StallLimit = TimeSpan.FromSeconds(1),

        // Longer than the bound, so that a stop must interrupt it.
        RetryDelay = TimeSpan.FromSeconds(10),
    };

    public override string Name => "LsmTree";

    public override TimeSpan Bound => Options.StopLimit;

    public override string BoundNote => "`StopLimit`; also for `GraphStore`";

    public override IReadOnlyList<StopFault> Faults => DiskFaults;

    public override IReadOnlyList<string> States => ["starting", "compacting"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : OwnedComponent(platform, Options.StopLimit)
    {
        private ulong _applied;
        private ulong _flushed;
        private LsmTree? _tree;

        public override int Operators => 6;

        public override string State => _flushed > 0 ? "compacting" : "writing";

        public override async Task OperateAsync(int user)
        {
            LsmTree tree = _tree ?? throw NotRunning();
            switch (user)
            {
                case 0:
                    var batch = new WriteBatch();
                    batch.Put([(byte)(_applied % 60)], new byte[700]);
                    await tree.ApplyAsync(batch, _applied + 1, StopLab.Uncancelled);
                    _applied++;
                    break;
                case 1:
                    await tree.FlushAsync(StopLab.Uncancelled);
                    _flushed = tree.DurableSequence;
                    break;
                case 2:
                    await tree.CompactAsync(LsmRange.All, StopLab.Uncancelled);
                    break;
                case 3:
                    await tree.GetAsync(new[] { (byte)((_applied + 30) % 60) }, null, StopLab.Uncancelled);
                    break;
                case 4:
                    await tree.VerifyAsync(StopLab.Uncancelled);
                    break;
                default:
                    await using (LsmCursor cursor = tree.OpenCursor(LsmRange.All, null))
                    {
                        await cursor.MoveToFirstAsync(StopLab.Uncancelled);
                        await cursor.SeekBackwardAsync(new[] { (byte)(_applied % 60) }, StopLab.Uncancelled);
                        await cursor.MoveToLastAsync(StopLab.Uncancelled);
                    }

                    break;
            }
        }

        public override bool IsAnswer(Exception exception) => base.IsAnswer(exception) || exception is LsmException;

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is LsmClosedException;

        public override async Task AuditAsync(IPlatform platform)
        {
            await using var owner = new TaskScope(platform.Tasks, "audit");
            LsmTree tree = await LsmTree.OpenAsync(platform, owner, Options, StopLab.Uncancelled);
            Assert.True(tree.DurableSequence >= _flushed, "flushed data was lost");
            await using (LsmCursor cursor = tree.OpenCursor(LsmRange.All, null))
            {
                await cursor.MoveToLastAsync(StopLab.Uncancelled);
                while (cursor.IsValid)
                {
                    await cursor.MovePreviousAsync(StopLab.Uncancelled);
                }
            }

            LsmVerification found = await tree.VerifyAsync(StopLab.Uncancelled);
            await tree.StopAsync();

            // Some plans repeat this audit on a disk that fails a call, and a verification lists that error as a problem too.
            Assert.All(found.Problems, static problem => Assert.EndsWith("(simulated)", problem, StringComparison.Ordinal));
        }

        protected override async Task OpenAsync(TaskScope owner, CancellationToken cancellationToken) =>
            _tree = await LsmTree.OpenAsync(Platform, owner, Options, cancellationToken);

        protected override Task StopOpenedAsync() => _tree?.StopAsync() ?? Task.CompletedTask;
    }
}
