using System.Diagnostics;
using System.Text;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Replication;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

public sealed class NodeProcessTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly List<int> _ports = LoopbackCluster.FreePorts(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_confirmed_write_survives_a_kill_of_the_server()
    {
        using var node = new StringContent("""{"labels":["kept"]}""", Encoding.UTF8, "application/json");
        using HttpResponseMessage created =
            await CallAndKillAsync(isNew: true, client => client.PostAsync("/nodes", node, Cancellation));
        created.EnsureSuccessStatusCode();

        string stored = await CallAndKillAsync(isNew: false, client => client.GetStringAsync(created.Headers.Location, Cancellation));

        Assert.Contains("\"labels\":[\"kept\"]", stored, StringComparison.Ordinal);
    }

    private async Task<T> CallAndKillAsync<T>(bool isNew, Func<HttpClient, Task<T>> call)
    {
        string http = $"127.0.0.1:{_ports[1]}";
        string[] arguments =
        [
            "exec", Path.Join(AppContext.BaseDirectory, "simgraph-server.dll"),
            "--id", "1", "--data", "data", "--member", $"1=127.0.0.1:{_ports[0]}", "--http", http,
        ];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, _folder.Path, RealTime.NoTimeout)
        {
            // The server would read these variables of the test run as its own settings.
            Environment = Environment.GetEnvironmentVariables().Keys.Cast<string>()
                .Where(static name => name.Split('_')[0] is "OTEL" or "SIMGRAPH").ToDictionary(name => name, string? (_) => null),
        };
        using Process server = Process.Start(ChildProcess.StartInfoOf(command))!;
        try
        {
            if (isNew)
            {
                string[] init = [.. arguments[..2], "init", "--from", $"127.0.0.1:{_ports[0]}", "--time-limit", "1h"];
                using Process founding = Process.Start(ChildProcess.StartInfoOf(command with { Arguments = init }))!;
                await founding.WaitForExitAsync(Cancellation);
                Assert.Equal(0, founding.ExitCode);
            }

            await WaitUntilItLeadsAsync(server);
            using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri($"http://{http}") };
            return await call(client);
        }
        finally
        {
            await ChildProcess.KillAsync(server);
        }
    }

    private static async Task WaitUntilItLeadsAsync(Process server)
    {
        while (await server.StandardOutput.ReadLineAsync(Cancellation) is { } line)
        {
            if (line.Contains(" is Leader in term ", StringComparison.Ordinal))
            {
                return;
            }
        }

        Assert.Fail($"the server has ended: {await server.StandardError.ReadToEndAsync(Cancellation)}");
    }
}
