using System.Diagnostics;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using SimGraph.Soak.Tools.Bench.Replication;

namespace SimGraph.Peers.Replication;

/// <summary>Three etcd processes. Each write puts a new key, just as each SimGraph write creates a node.</summary>
internal sealed class EtcdCluster : IMeasuredCluster
{
    private const int Nodes = 3;
    private const long QuotaBytes = 8L << 30;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);
    private readonly List<Process> _processes = [];
    private readonly List<GrpcChannel> _channels = [];
    private KV.KVClient? _leader;
    private long _keys;

    public TimeSpan CpuOfOtherProcesses => TimeSpan.FromTicks(_processes.Sum(static process => process.TotalProcessorTime.Ticks));

    /// <summary>Returns null if etcd is not on the PATH.</summary>
    public static ClusterContender? Find() =>
        (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator)
            .Select(static folder => Path.Join(folder, "etcd")).FirstOrDefault(File.Exists) is { } program
            ? new ClusterContender(
                "etcd",
                "two of three disks flushed before it is acknowledged; then applied to its store; three processes, and clients that share "
                    + "one gRPC connection to the leader",
                folder => OpenAsync(program, folder),
                RatioWanted: 2)
            : null;

    public Func<byte[], Task> Connect() => async payload => await _leader!.PutAsync(new PutRequest
    {
        Key = ByteString.CopyFromUtf8($"{Interlocked.Increment(ref _keys):D10}"),
        Value = UnsafeByteOperations.UnsafeWrap(payload),
    });

    public async ValueTask DisposeAsync()
    {
        _channels.ForEach(static channel => channel.Dispose());
        foreach (Process process in _processes)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }
    }

    private static async Task<IMeasuredCluster> OpenAsync(string program, string folder)
    {
        var cluster = new EtcdCluster();
        try
        {
            cluster.Start(program, folder);
            await cluster.FindLeaderAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    private void Start(string program, string folder)
    {
        string[] urls = [.. FreePorts.Take(2 * Nodes).Select(static port => $"http://127.0.0.1:{port}")];
        string members = string.Join(',', urls.Take(Nodes).Select(static (url, node) => $"n{node}={url}"));
        for (int node = 0; node < Nodes; node++)
        {
            string data = Path.GetFullPath(Path.Join(folder, $"n{node}"));
            string clients = urls[Nodes + node];
            _processes.Add(Process.Start(
                program,
                [
                    $"--name=n{node}", $"--data-dir={data}", $"--initial-cluster={members}", $"--quota-backend-bytes={QuotaBytes}",
                    $"--listen-peer-urls={urls[node]}", $"--initial-advertise-peer-urls={urls[node]}",
                    $"--listen-client-urls={clients}", $"--advertise-client-urls={clients}",
                    "--heartbeat-interval=250", "--election-timeout=2000", "--logger=zap", $"--log-outputs={data}.log",
                ]));
            _channels.Add(GrpcChannel.ForAddress(clients));
        }
    }

    private async Task FindLeaderAsync()
    {
        CallOptions waitForReady = new CallOptions(deadline: DateTime.UtcNow + StartTimeout).WithWaitForReady();
        foreach (GrpcChannel channel in _channels)
        {
            // A member serves clients only after the first election.
            StatusResponse status = await new Maintenance.MaintenanceClient(channel).StatusAsync(new StatusRequest(), waitForReady);
            _leader = status.Leader == status.Header.MemberId ? new KV.KVClient(channel) : _leader;
        }

        _ = _leader ?? throw new InvalidOperationException("etcd has no leader");
    }
}
