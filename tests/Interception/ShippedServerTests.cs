using System.Net;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The database's server, as it is built, is a program of a real size with native calls of its own.</summary>
[Nightly("interception")]
[LinuxOnly("the server calls the C library")]
public sealed class ShippedServerTests
{
    private static readonly string Server = RepositoryFiles.OutputOf("system/Server", "simgraph-server");

    [Fact]
    public void Three_servers_keep_what_they_have_acknowledged() => SimulationTest.Run(
        static async (world, harness) =>
        {
            Machine[] nodes = [.. Enumerable.Range(1, 3).Select(id => world.AddMachine($"n{id}", new()))];
            string members = string.Join(' ', nodes.Select(static node => $"--member {node.Index}={node.Name}:9101"));
            Array.ForEach(nodes, node =>
                node.Boot(new BuiltProgram(Server, $"--id {node.Index} --data /data {members} --http {node.Name}:80".Split(' '))));
            await Task.Delay(TimeSpan.FromSeconds(5));
            await world.AddMachine("operator", new()).Boot(new BuiltProgram(Server, "init", "--from", "n1:9101")).Exited;

            Task faults = RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), nodes);
            List<string> created = [];
            for (int call = 0; !faults.IsCompleted || created is []; call++, await Task.Delay(300))
            {
                created.AddRange(await TryCreateAsync(nodes[call % nodes.Length]) is { } node ? [node] : []);
            }

            await faults;
            await Task.Delay(TimeSpan.FromSeconds(30));
            using var http = new HttpClient();
            foreach (string node in created)
            {
                Assert.Equal(HttpStatusCode.OK, (await http.GetAsync($"http://n2/nodes/{node}")).StatusCode);
            }
        },
        options: new() { Seeds = 6 });

    private static async Task<string?> TryCreateAsync(Machine server)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(2) };
        try
        {
            using HttpResponseMessage response = await http.PostAsync($"http://{server.Name}/nodes", new StringContent("{}"));
            return (string?)JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync())!["node"];
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            return null;
        }
    }
}
