using SimGraph.Replication.Backup;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using SimGraph.Transfer;
using SimGraph.Transfer.Exporting;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Cancels an export, or the test restore of its backup. Each opens a state machine of its own.</summary>
internal sealed class ExportStops : DatabaseSubject
{
    public override string Name => "GraphExporter, BackupVerification";

    public override TimeSpan Bound => TimeSpan.FromSeconds(2);

    public override TimeSpan? PromisedBound => null;

    public override string BoundNote => "ended by its token, after the rest of the disk call in progress";

    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, .. DiskFaults.Where(fault => fault != StopFault.HungDisk)];

    public override IReadOnlyList<string> States => ["exporting", "verifying", "done"];

    public override double Pace => 0.05;

    public override async Task PrepareAsync(StopLab lab)
    {
        ClusterAround.BootNode(lab, ClusterAround.Options(1, 1));
        ClusterAround.BootWriter(lab, "c1", 1, 1000, TimeSpan.FromMilliseconds(100));
        await lab.DelayAsync(TimeSpan.FromSeconds(1.5));
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(lab, platform);

    private sealed class Component(StopLab lab, IPlatform platform) : CancelledCall
    {
        private string _state = "exporting";

        public override string State => _state;

        public override bool IsAnswer(Exception exception) => lab.Plan.Fault != StopFault.None
            && (IsDiskFailure(exception) || exception is BackupException or LsmException or WriteAheadLogException);

        protected override async Task RunAsync(CancellationToken stopping)
        {
            GraphFileWriter writer = GraphFileWriter.Of(FileFormat.JsonLines, [Stream.Null]);
            string cluster = ClusterAround.Options(1, 1).ClusterId;
            await new GraphExporter(platform).ExportAsync([ClusterAround.AddressOf(1)], cluster, writer, stopping);
            _state = "verifying";
            await BackupVerification.VerifyRestoreAsync(platform, platform.Disk, "backup", new StateMachineOptions(), stopping);
            _state = "done";
        }
    }
}
