using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Audit;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the audit log, directly or through its owner, while it writes, rotates and compresses.</summary>
internal sealed class AuditLogStops : DatabaseSubject
{
    private static readonly AuditOptions Options = new()
    {
        FileBytesMax = 8192,
        EventBytesMax = 4096,
        BatchBytesMax = 8192,
        QueueLengthMax = 3,
    };

    public override string Name => "AuditLog";

    public override TimeSpan Bound => TaskScope.DefaultStopLimit;

    public override string BoundNote => "the limit of its `TaskScope`";

    public override IReadOnlyList<StopFault> Faults => DiskFaults;

    public override IReadOnlyList<string> States => ["starting", "writing"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : OwnedComponent(platform, TaskScope.DefaultStopLimit)
    {
        private ulong _lastDurable;
        private ulong _durable;
        private bool _failed;
        private AuditLog? _log;

        public override int Operators => 8;

        public override string State => "writing";

        public override async Task OperateAsync(int user)
        {
            AuditLog log = _log ?? throw NotRunning();
            if (user == 0)
            {
                await log.RotateAsync(StopLab.Uncancelled);
                return;
            }

            try
            {
                AuditPosition position = await log.AppendAsync(
                    new AuditEvent { Actor = "operator", Action = "something" }, StopLab.Uncancelled);
                _lastDurable = Math.Max(_lastDurable, position.Sequence);
                _durable++;
            }
            catch (AuditException)
            {
                _failed = true;
                throw;
            }
        }

        public override bool IsAnswer(Exception exception) => base.IsAnswer(exception) || exception is AuditException;

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is AuditClosedException;

        // Every acknowledged event is present, and no refused one is.
        public override async Task AuditAsync(IPlatform platform)
        {
            await using var owner = new TaskScope(platform.Tasks, "audit");
            AuditLog log = await AuditLog.OpenAsync(platform, owner, Options, StopLab.Uncancelled);
            AuditVerification found = await log.VerifyAsync(StopLab.Uncancelled);
            var format = (AuditExportFormat)(_durable % 4);
            await log.ExportAsync(new AuditFilter(), format, WriteAsync, StopLab.Uncancelled);
            await log.StopAsync();
            Assert.True(found.IsSound, "the chain is broken");
            Assert.True(found.LastSequence >= _lastDurable, "durable events were lost");
            Assert.True(
                _failed || found.LastSequence == _durable, $"{_durable} events were acknowledged, but {found.LastSequence} were found");
        }

        private async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
            await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(1), cancellationToken);

        protected override async Task OpenAsync(TaskScope owner, CancellationToken cancellationToken) =>
            _log = await AuditLog.OpenAsync(Platform, owner, Options, cancellationToken);

        protected override Task StopOpenedAsync() => _log?.StopAsync() ?? Task.CompletedTask;
    }
}
