using Microsoft.Extensions.Logging;
using SimGraph.Replication.Backup;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>Helpers shared by the backup commands.</summary>
internal static class BackupJob
{
    /// <summary>Creates a platform whose disk is a local folder.</summary>
    public static ProductionPlatform Platform(string folder, ILoggerFactory logging) => Platform(folder, new SocketNetwork(), logging);

    public static ProductionPlatform Platform(string folder, INetwork network, ILoggerFactory logging) =>
        new("backup", network, new FileSystemDisk(folder), logging);

    public static string Describe(BackupSummary backup) =>
        $"backup {backup.Id:x16} of cluster '{backup.ClusterId}': any index from {backup.Base.Index} to {backup.End.Index}, "
            + $"{backup.Bytes} bytes";
}
