using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the write-ahead log, directly or through its owner, while it appends, rolls and truncates.</summary>
internal sealed class WriteAheadLogStops : DatabaseSubject
{
    public override string Name => "WriteAheadLog";

    public override TimeSpan Bound => new WriteAheadLogOptions().StopLimit;

    public override string BoundNote => "`StopLimit`";

    public override IReadOnlyList<StopFault> Faults => DiskFaults;

    public override IReadOnlyList<string> States => ["starting", "appending"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : OwnedComponent(platform, new WriteAheadLogOptions().StopLimit)
    {
        private static readonly WriteAheadLogOptions Options = new() { QueueLengthMax = 3, SegmentBytesMax = 4096 };
        private ulong _lastDurable;
        private ulong _durable;
        private bool _failed;
        private WriteAheadLog? _log;

        public override int Operators => 8;

        public override string State => "appending";

        public override async Task OperateAsync(int user)
        {
            WriteAheadLog log = _log ?? throw NotRunning();
            if (user == 0)
            {
                await log.TruncatePrefixAsync(_lastDurable, StopLab.Uncancelled);
                return;
            }

            try
            {
                ulong index = await log.AppendNextAsync(1, LogEntryKind.Command, new byte[200 + user], StopLab.Uncancelled);
                _lastDurable = Math.Max(_lastDurable, index);
                _durable++;
            }
            catch (WriteAheadLogException)
            {
                _failed = true;
                throw;
            }
        }

        public override bool IsAnswer(Exception exception) => base.IsAnswer(exception) || exception is WriteAheadLogException;

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is LogClosedException;

        // Every acknowledged entry is present, and no refused one is.
        public override async Task AuditAsync(IPlatform platform)
        {
            await using var owner = new TaskScope(platform.Tasks, "audit");
            WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, owner, Options, StopLab.Uncancelled);
            ulong last = log.Recovered.Entries.Count > 0 ? log.Recovered.Entries[^1].Index : log.Recovered.Start.Index;
            await log.StopAsync();
            Assert.True(last >= _lastDurable, "durable entries were lost");
            Assert.True(_failed || last == _durable, $"{_durable} entries were acknowledged, but {last} were found");
        }

        protected override async Task OpenAsync(TaskScope owner, CancellationToken cancellationToken) =>
            _log = await WriteAheadLog.OpenAsync(Platform, owner, Options, cancellationToken);

        protected override Task StopOpenedAsync() => _log?.StopAsync() ?? Task.CompletedTask;
    }
}
