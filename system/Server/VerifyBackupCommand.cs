using System.CommandLine;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Replication.Backup;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>Reads every byte of a backup, and restores it into a temporary folder.</summary>
internal sealed class VerifyBackupCommand : Command
{
    private readonly Option<string> _folder = new("--folder") { Description = "Folder of the backup.", Required = true };

    public VerifyBackupCommand()
        : base("verify-backup", "Check a backup by restoring it into a temporary folder.")
    {
        Options.Add(_folder);
        SetAction((parsed, cancellationToken) => JobProcess.RunAsync(
            (_, token) => RunAsync(parsed.GetValue(_folder)!, token), cancellationToken));
    }

    private static async Task RunAsync(string folder, CancellationToken cancellationToken)
    {
        using var temporary = new TemporaryFolder();
        BackupSummary backup = await BackupVerification.VerifyRestoreAsync(
            BackupJob.Platform(temporary.Path, NullLoggerFactory.Instance), new FileSystemDisk(folder), string.Empty,
            new StateMachineOptions(), cancellationToken);
        Console.WriteLine($"whole: {BackupJob.Describe(backup)}");
    }
}
