using System.CommandLine;
using Microsoft.Extensions.Logging;
using SimGraph.Replication.Backup;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>Takes a backup of a running cluster, or continues one.</summary>
internal sealed class BackupCommand : Command
{
    private readonly Option<string[]> _from = new("--from")
    {
        Description = "A member as HOST:PORT, leader or follower. Repeat it to name alternatives.",
        Required = true,
    };

    private readonly Option<string> _folder = new("--folder")
    {
        Description = "Folder of the backup; created if missing.",
        Required = true,
    };

    private readonly Option<string> _cluster = new("--cluster")
    {
        Description = "Name of the cluster.",
        DefaultValueFactory = _ => "simgraph",
    };

    private readonly Option<bool> _continue = new("--continue")
    {
        Description = "Append newly committed entries to the backup in the folder.",
    };

    private readonly Option<bool> _follow = new("--follow")
    {
        Description = "Keep appending until interrupted; takes the backup first if there is none.",
    };

    private readonly Option<bool> _stale = new("--stale")
    {
        Description = "Accept a backup that may lack acknowledged writes, as from a cluster without a majority. A member without a leader "
            + "contributes its whole log, also writes that were never acknowledged.",
    };

    private readonly TlsArguments _tls = new();
    private readonly TokenArgument _token = new();

    public BackupCommand()
        : base("backup", "Take a backup of a running cluster into a folder.")
    {
        Options.Add(_from);
        Options.Add(_folder);
        Options.Add(_cluster);
        Options.Add(_continue);
        Options.Add(_follow);
        Options.Add(_stale);
        _tls.AddTo(this);
        _token.AddTo(this);
        SetAction(
            (parsed, cancellationToken) => JobProcess.RunAsync((logging, token) => RunAsync(parsed, logging, token), cancellationToken));
    }

    private async Task RunAsync(ParseResult parsed, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        string folder = parsed.GetValue(_folder)!;
        bool follows = parsed.GetValue(_follow);
        var options = new BackupOptions
        {
            Addresses = [.. parsed.GetValue(_from)!.Select(NetworkAddress.Parse)],
            ClusterId = parsed.GetValue(_cluster)!,
            Folder = string.Empty,
            AllowsStale = parsed.GetValue(_stale),
            SavesWholeLog = parsed.GetValue(_stale) && !follows,
        };
        ProductionPlatform platform = BackupJob.Platform(
            folder, await TlsArguments.OpenAsync(_tls.Read(parsed), logging, cancellationToken), logging);
        var taker = new BackupTaker(_token.PresentOn(platform, parsed), options);
        bool continues = parsed.GetValue(_continue) || (follows && await platform.Disk.ExistsAsync("backup.manifest", cancellationToken));
        BackupSummary backup = continues ? await taker.ContinueAsync(cancellationToken) : await taker.TakeAsync(cancellationToken);
        Console.WriteLine(BackupJob.Describe(backup));
        if (follows)
        {
            await taker.FollowAsync(cancellationToken);
        }
    }
}
