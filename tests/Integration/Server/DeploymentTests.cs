using System.Text.Json;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>
/// Starts the server as the files in deploy/ specify, with their paths and ports replaced. No service manager is involved.
/// </summary>
public sealed class DeploymentTests : IDisposable
{
    private const string Installed = "/opt/simgraph/simgraph-server";
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly List<int> _ports = LoopbackCluster.FreePorts(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task The_unit_starts_a_node_in_its_state_directory_and_does_not_restart_it_with_invalid_options()
    {
        const string Unit = "simgraph-server.service";
        string data = Path.Combine(_directory, "data");
        string json = await File.ReadAllTextAsync(RepositoryFiles.Find("deploy", "server.json"), Cancellation);
        Assert.Contains($"\"/var/lib/{Values(Unit, "StateDirectory=").Single()}\"", json, StringComparison.Ordinal);
        json = json.Replace(":9101", $":{_ports[0]}").Replace(":8080", $":{_ports[1]}").Replace("/var/lib/simgraph", data);
        await File.WriteAllTextAsync(Path.Combine(_directory, "server.json"), json, Cancellation);
        string[] command = Values(Unit, "ExecStart=").Single().Replace("/etc/simgraph", _directory).Split(' ');
        Assert.Equal(Installed, command[0]);

        using var server = new ServerProcess(command[1..]);
        await server.LogsAsync(line => line.EndsWith($"simgraph-server init --from 127.0.0.1:{_ports[0]}", StringComparison.Ordinal));
        await ServerCommandLine.InitAsync(new("127.0.0.1", _ports[0]));
        await server.Leads;
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.StartsWith("<6>", server.Output, StringComparison.Ordinal);
        Assert.NotEmpty(Directory.GetFiles(data));
        Assert.Equal(["1"], Values(Unit, "RestartPreventExitStatus="));
        await ServerCommandLine.AssertRunsAsync(1, "--log-level: expected one of", [.. command[1..], "--log-level", "loud"]);
    }

    [Fact]
    public async Task The_container_starts_a_node_on_its_volume_and_logs_JSON()
    {
        const string Image = "Containerfile";
        Assert.Equal([Installed], JsonSerializer.Deserialize<string[]>(Values(Image, "ENTRYPOINT ").Single())!);
        Assert.All(
            Values(Image, "COPY ").Where(static copy => !copy.StartsWith('-')).SelectMany(static copy => copy.Split(' ')[..^1]),
            static source => Assert.True(Path.Exists(Path.Combine(RepositoryFiles.Find(), source)), source));
        Dictionary<string, string> variables =
            Values(Image, "ENV ").Select(static line => line.Split('=')).ToDictionary(static pair => pair[0], static pair => pair[1]);
        Assert.Equal(Values(Image, "VOLUME ").Single(), variables["SIMGRAPH_DATA"]);
        variables["SIMGRAPH_DATA"] = _directory;
        variables["SIMGRAPH_MEMBER__0"] = $"1=127.0.0.1:{_ports[0]}";

        using var server = new ServerProcess(variables, "--id", "1");
        await server.Listens;
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.NotEmpty(Directory.GetFiles(_directory));
        Assert.All(
            server.Output.Split('\n'), static line => Assert.NotEqual(0, JsonElement.Parse(line).GetProperty("EventId").GetInt32()));
    }

    private static IEnumerable<string> Values(string file, string start) => File.ReadLines(RepositoryFiles.Find("deploy", file))
        .Where(line => line.StartsWith(start, StringComparison.Ordinal)).Select(line => line[start.Length..]);
}
