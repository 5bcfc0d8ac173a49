using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server;
using SimGraph.Tests.Replication;
using SimGraph.Tests.Runtime.Tls;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class MemberCommandTests : IDisposable
{
    private static readonly string[] NoLimit = ["--time-limit", RealTime.NoLimitArgument];
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly NetworkAddress[] _addresses =
        [.. LoopbackCluster.FreePorts(6).Select(static port => new NetworkAddress("127.0.0.1", port))];
    private readonly Dictionary<int, ServerProcess> _servers = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        foreach (ServerProcess server in _servers.Values)
        {
            server.Dispose();
        }

        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_cluster_of_one_gets_a_second_voter_and_loses_its_first()
    {
        await StartAsync(1, founders: 1);
        await StartAsync(2, founders: 0);
        await RunsAsync(0, "node 2 is a learner", "add", "--id", "2", "--address", $"{_addresses[1]}", "--priority", "7");
        await RunsAsync(0, $"2   learner  {_addresses[1]}  7", "list");
        await RunsAsync(0, "node 2 is a voter", "promote", "--id", "2");
        await RunsAsync(0, "node 2 is a voter", "add", "--id", "2", "--address", $"{_addresses[1]}", "--promote");
        await RunsAsync(6, $"node 2 is a member already, at {_addresses[1]}", "add", "--id", "2", "--address", "127.0.0.1:1");
        await RunsAsync(0, "node 1 is removed", "remove", "--id", "1");
        Assert.Equal(0, await _servers[1].TerminateAsync(Cancellation));
        await RunsAsync(0, $"2   leader  {_addresses[1]}  7", "list");
        await RunsAsync(6, "node 1 is not a member; there are voters 2", "remove", "--id", "1");
        await RunsAsync(6, "node 2 is the only voter", "remove", "--id", "2");
        await RunsAsync(6, "node 3 is not a member", "promote", "--id", "3");
        await RunsAsync(6, "node 3 is not a member", "replace", "--id", "3");
    }

    [Fact, Nightly("commands")]
    public async Task A_member_that_lost_its_disk_is_replaced_although_the_first_attempt_is_interrupted()
    {
        for (int node = 1; node <= 3; node++)
        {
            await StartAsync(node, founders: 3);
        }

        await ServerCommandLine.InitAsync(_addresses[0]);
        await RunsAsync(0, "leader", "list");
        _servers[3].Kill();
        _servers[3].Dispose();
        Directory.Delete(Folder(3), recursive: true);
        using (var interrupted = new ServerProcess(["member", "replace", "--id", "3", "--from", $"{_addresses[0]}", .. NoLimit]))
        {
            await interrupted.LogsAsync(static line => line.Contains("node 3 has not caught up", StringComparison.Ordinal));
            Assert.Equal(130, await interrupted.TerminateAsync(Cancellation));
            Assert.Contains($"again, with --address {_addresses[2]} --priority 0", interrupted.Output, StringComparison.Ordinal);
        }

        await StartAsync(3, founders: 3);
        await RunsAsync(0, "node 3 is a voter", "replace", "--id", "3");

        // Forced, because on a busy machine a voter may seem silent.
        await RunsAsync(0, "node 1 is removed", "remove", "--id", "1", "--force");
        await AssertIsVoterAsync(3);
    }

    [Fact, Nightly("commands")]
    public async Task Servers_restart_at_new_addresses_and_report_options_that_have_no_effect()
    {
        for (int node = 1; node <= 3; node++)
        {
            await StartAsync(node, founders: 3);
        }

        await ServerCommandLine.InitAsync(_addresses[0]);
        await AssertIsVoterAsync(3);
        foreach (ServerProcess server in _servers.Values)
        {
            Assert.Equal(0, await server.TerminateAsync(Cancellation));
            server.Dispose();
        }

        for (int node = 1; node <= 3; node++)
        {
            await StartAsync(node, founders: 3, firstAddress: 3, "--member", "4=127.0.0.1:1", "--dial", "5=127.0.0.1:1");
        }

        string[] from = ["--from", $"{_addresses[3]}", .. NoLimit];
        await ServerCommandLine.AssertRunsAsync(0, $"2   ", ["member", "list", .. from]);
        string[] differences =
        [
            $"Node 2 is stored at {_addresses[1]} and configured at {_addresses[4]}",
            "Node 4 is configured as a member, which has no effect",
            "to dial is configured for node 5, which has no effect",
        ];
        foreach (string difference in differences)
        {
            await _servers[1].LogsAsync(line => line.Contains(difference, StringComparison.Ordinal));
        }

        string[] move = ["member", "move", "--id", "2", "--address", $"{_addresses[4]}", .. from];
        await ServerCommandLine.AssertRunsAsync(0, $"node 2 is at {_addresses[4]}", move);
        await ServerCommandLine.AssertRunsAsync(0, $"{_addresses[4]}", ["member", "list", .. from]);
    }

    [Fact]
    public async Task A_failed_command_reports_its_reason()
    {
        using var authority = new TestAuthority();
        TlsOptions files = authority.Issue("server");
        string[] tls = ["--tls-certificate", files.CertificatePath, "--tls-key", files.KeyPath, "--tls-authority", files.AuthorityPath];
        await StartAsync(1, founders: 1, tls);
        await RunsAsync(0, "leader", ["list", .. tls]);
        string withoutTls = await WaitsAsync("handshake", "--from", $"{_addresses[0]}");
        Assert.Contains("if the cluster uses TLS, give --tls-certificate", ExplainTimeout(withoutTls, usesTls: false));
        string[] another = ["--from", $"{_addresses[0]}", "--cluster", "another", .. tls];
        string refused = await WaitsAsync("refused the handshake: another cluster", [.. another, "--from", $"{_addresses[1]}"]);
        Assert.Equal($"not done within 5 s: {refused}", ExplainTimeout(refused, usesTls: false));
        await ServerCommandLine.AssertRunsAsync(
            6, "no member accepts a client of cluster 'another'", ["member", "list", .. another, .. NoLimit]);
        string absent = await WaitsAsync("nothing is listening there", "--from", $"{_addresses[2]}");
        Assert.Equal($"not done within 5 s: {absent}", ExplainTimeout(absent, usesTls: false));
        await ServerCommandLine.AssertRunsAsync(
            6, "not done within 1 s: ", "member", "list", "--from", $"{_addresses[2]}", "--time-limit", "1s");
        await ServerCommandLine.AssertRunsAsync(
            1, "not a duration", "member", "list", "--from", $"{_addresses[0]}", "--time-limit", "5");
        await RunsAsync(1, "'0' is not a node number", "remove", "--id", "0");
        await RunsAsync(1, "no node can be reached at port 0", "add", "--id", "2", "--address", "here:0");
    }

    /// <summary>
    /// Runs <c>member list</c> until it reports a wait whose reason contains the given text, and returns the full reason.
    /// </summary>
    private static async Task<string> WaitsAsync(string reason, params string[] args)
    {
        const string Prefix = "waiting: ";
        bool IsWanted(string line) => line.StartsWith(Prefix, StringComparison.Ordinal) && line.Contains(reason, StringComparison.Ordinal);
        using var command = new ServerProcess(["member", "list", .. args, .. NoLimit]);
        await command.LogsAsync(IsWanted);
        return command.Output.Split('\n').First(IsWanted)[Prefix.Length..];
    }

    /// <summary>The final message of a command that times out while it waits for the given reason.</summary>
    private static string ExplainTimeout(string reason, bool usesTls)
    {
        var waiting = new WaitingReport(TimeProvider.System, TextWriter.Null);
        waiting.Report(reason);
        return waiting.ExplainTimeout(TimeSpan.FromSeconds(5), usesTls);
    }

    /// <summary>Any voter can be the leader.</summary>
    private async Task AssertIsVoterAsync(int node) =>
        Assert.Matches($"(?m)^{node} +(voter|leader) ", await RunsAsync(0, "leader", "list"));

    private string Folder(int node) => Path.Combine(_directory, $"node-{node}");

    private Task StartAsync(int node, int founders, params string[] more) => StartAsync(node, founders, firstAddress: 0, more);

    private async Task StartAsync(int node, int founders, int firstAddress, params string[] more)
    {
        var members = Enumerable.Range(1, founders)
            .ToImmutableSortedDictionary(static number => new NodeId(number), number => _addresses[firstAddress + number - 1]);
        string[] own = ["--advertise", $"{_addresses[firstAddress + node - 1]}"];
        _servers[node] = new ServerProcess(new NodeId(node), members, Folder(node), [.. more, .. own]);
        await _servers[node].Listens;
    }

    private Task<string> RunsAsync(int exitCode, string expected, params string[] args) => ServerCommandLine.AssertRunsAsync(
        exitCode, expected, ["member", .. args, "--from", $"{_addresses[0]}", "--from", $"{_addresses[1]}", .. NoLimit]);
}
