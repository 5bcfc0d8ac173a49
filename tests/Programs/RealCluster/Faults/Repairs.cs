// Runs the occasional operator incidents in one round under load: a failing disk, a server that is started twice, a wiped disk, and new
// addresses for all nodes.

using System.Diagnostics;
using System.Globalization;
using SimGraph.RealCluster.Processes;
using SimGraph.RealCluster.Proxy;

namespace SimGraph.RealCluster.Faults;

/// <summary>Faults that need an operator, and their repairs. Not thread-safe.</summary>
internal sealed class Repairs(RealClusterOptions options, ServerCluster cluster, Nemesis nemesis, Action<string> log)
{
    private const int Failed = 6;

    /// <summary>The steps run in this order, each on a healthy cluster.</summary>
    public IReadOnlyList<Func<CancellationToken, Task>> Steps => [FailDiskAsync, StartTwiceAsync, ReplaceAsync, MoveAsync];

    private async Task FailDiskAsync(CancellationToken cancellationToken)
    {
        ServerNode leader = await nemesis.LeaderAsync(cancellationToken);
        int exitCode = await FailingDisk.FailAsync(leader, Path.Combine(cluster.Folder, "strace.log"), options.RecoveryTimeout);
        if (exitCode != Failed)
        {
            throw new ClusterFailureException(
                $"node {leader.Number} ended with exit code {exitCode}, not {Failed}, when each fsync failed:\n{leader.LastLines}");
        }

        await RecoverAsync("without the node whose disk failed", cancellationToken);
        await leader.StartAsync();
        await RecoverAsync("with the node whose disk had failed", cancellationToken);
        log($"node {leader.Number} led, ended when its disk failed, and is back");
    }

    private async Task StartTwiceAsync(CancellationToken cancellationToken)
    {
        const string InUse = "is in use by another process";
        foreach (ServerNode node in cluster.Nodes)
        {
            string port = LoopbackPorts.Free(1)[0].ToString(CultureInfo.InvariantCulture);
            string[] elsewhere = [.. node.Arguments];
            elsewhere[Array.IndexOf(elsewhere, "--listen") + 1] = $"127.0.0.1:{port}";
            await ServerProgram.RunAsync(node.Arguments, Failed, InUse, options.RecoveryTimeout, cancellationToken);
            await ServerProgram.RunAsync(elsewhere, Failed, InUse, options.RecoveryTimeout, cancellationToken);
        }

        await RecoverAsync("after second starts", cancellationToken);
        log("each node was started twice, and only the first process runs");
    }

    private async Task ReplaceAsync(CancellationToken cancellationToken)
    {
        ServerNode leader = await nemesis.LeaderAsync(cancellationToken);
        ServerNode wiped = cluster.Nodes[leader.Number % cluster.Nodes.Count];
        string id = wiped.Number.ToString(CultureInfo.InvariantCulture);
        await wiped.KillAsync();
        Directory.Delete(cluster.FolderOf(wiped.Number), recursive: true);
        await wiped.StartAsync();
        await wiped.WaitForOutputAsync($"simgraph-server member replace --id {id}", options.RecoveryTimeout, cancellationToken);
        await AdministerAsync($"node {id} is a voter", cancellationToken, "replace", "--id", id);

        // With another node down, a write is acknowledged only if the replaced node votes.
        ServerNode third = cluster.Nodes[wiped.Number % cluster.Nodes.Count];
        await third.KillAsync();
        await RecoverAsync($"with node {id}, whose disk was wiped, and without node {third.Number}", cancellationToken);
        await third.StartAsync();
        await RecoverAsync("after a wiped disk", cancellationToken);
        log($"node {id} lost its disk, was replaced, and votes");
    }

    private async Task MoveAsync(CancellationToken cancellationToken)
    {
        await cluster.MoveAsync();
        await RecoverAsync("at new addresses", cancellationToken);
        foreach (ServerNode node in cluster.Nodes)
        {
            string id = node.Number.ToString(CultureInfo.InvariantCulture);
            string address = $"{cluster.AddressOf(node.Number)}";
            await AdministerAsync($"node {id} is at {address}", cancellationToken, "move", "--id", id, "--address", address);
        }

        await RecoverAsync("after the stored addresses were corrected", cancellationToken);
        log("all nodes have new addresses");
    }

    private Task RecoverAsync(string what, CancellationToken cancellationToken) =>
        nemesis.RecoveryAsync(Stopwatch.GetTimestamp(), what, cancellationToken);

    private Task AdministerAsync(string expected, CancellationToken cancellationToken, params string[] command)
    {
        IEnumerable<string> from = cluster.Nodes.SelectMany(node => new[] { "--from", $"{cluster.AddressOf(node.Number)}" });
        return ServerProgram.RunAsync(["member", .. command, .. from], exitCode: 0, expected, options.RecoveryTimeout, cancellationToken);
    }
}
