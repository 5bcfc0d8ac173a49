using System.Globalization;
using System.Net.Http.Json;
using System.Net.Security;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;

namespace SimGraph.ShippedClients;

/// <summary>
/// Clients of the graph database, over HTTPS. They set and read numbers of some nodes, and print what they asked and were told, as a
/// history of the model 'graph'. Each asks one server after the other. After SIGTERM they check that the cluster recovers.
/// </summary>
internal sealed class GraphClients(HttpClient http, string[] servers)
{
    private const int Clients = 4;
    private const int RequestsPerTurn = 10;
    private const int NodeCount = 8;
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RequestLimit = TimeSpan.FromSeconds(1);

    private readonly string[] _nodes = new string[NodeCount];
    private int _value;
    private int _turn;

    /// <param name="certificates">Their folder.</param>
    /// <param name="servers">Host names.</param>
    /// <param name="members">The servers that are certain to be members at the end.</param>
    /// <param name="replica">A read replica, which must catch up.</param>
    public static async Task<int> RunAsync(string certificates, string[] servers, string[] members, string replica)
    {
        using var handler = new SocketsHttpHandler { ConnectTimeout = RequestLimit, SslOptions = TlsOptions(certificates) };
        using var http = new HttpClient(handler) { Timeout = RequestLimit };
        var clients = new GraphClients(http, servers);
        var end = new TaskCompletionSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => context.Cancel = end.TrySetResult());
        for (int i = 0; i < NodeCount; i++)
        {
            await EventuallyAsync("no node can be created", () => clients.CreateNodeAsync(i));
        }

        Console.WriteLine("simgraph-history 1");
        await Task.WhenAll(Enumerable.Range(0, Clients).Select(client => clients.WorkAsync(client, end.Task)));
        await clients.CheckRecoveryAsync(members, replica);

        // An attempt to connect outlives the request that began it, and the disposal of the client too; nothing says when it ends. The
        // program runs in the simulator, where this takes no real time.
        await Task.Delay(RequestLimit);
        return 0;
    }

    public static SslClientAuthenticationOptions TlsOptions(string folder) => new()
    {
        ClientCertificateContext = SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPemFile(Path.Join(folder, "node.pem"), Path.Join(folder, "node.key")), null, offline: true),
        CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { X509CertificateLoader.LoadCertificateFromFile(Path.Join(folder, "ca.pem")) },
            RevocationMode = X509RevocationMode.NoCheck,
        },
    };

    private static async Task EventuallyAsync(string failure, Func<Task<bool>> attempt)
    {
        using var limit = new CancellationTokenSource(RecoveryLimit);
        while (!await attempt())
        {
            if (limit.IsCancellationRequested)
            {
                throw new TimeoutException($"{failure} after {RecoveryLimit.TotalMinutes} minutes");
            }

            await Task.Delay(Pause);
        }
    }

    private string NextServer() => servers[_turn++ % servers.Length];

    private async Task<bool> CreateNodeAsync(int node)
    {
        try
        {
            using HttpResponseMessage answer = await http.PostAsJsonAsync($"https://{servers[0]}/nodes", new { });
            JsonElement created = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
            _nodes[node] = created.GetProperty("node").GetString()!;
            return true;
        }
        catch (Exception exception) when (IsOfNetwork(exception))
        {
            // There is no leader yet.
            return false;
        }
    }

    private async Task WorkAsync(int client, Task end)
    {
        while (!end.IsCompleted)
        {
            // Stays with a server that answers, or most of the time would be spent waiting for one that does not.
            string server = NextServer();
            bool isAnswered = true;
            for (int i = 0; i < RequestsPerTurn && isAnswered; i++)
            {
                int node = Random.Shared.Next(NodeCount);
                isAnswered = Random.Shared.Next(2) == 0 ? await SetAsync(client, server, node) : await GetAsync(client, server, node);
                await Task.Delay(Random.Shared.NextDouble() * Pause);
            }
        }
    }

    private async Task CheckRecoveryAsync(string[] members, string replica)
    {
        for (int node = 0; node < NodeCount; node++)
        {
            string member = members[node % members.Length];
            await EventuallyAsync($"{member} answers no read", () => GetAsync(0, member, node));
            await EventuallyAsync($"{member} accepts no write", () => SetAsync(0, member, node));
            await EventuallyAsync(
                $"{replica} differs from {member}",
                async () => await ReadAsync(member, node) is { } value && await ReadAsync(replica, node) == value);
        }
    }

    private async Task<bool> SetAsync(int client, string server, int node)
    {
        int value = ++_value;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{client} call set n{node}.k {value}"));
        try
        {
            using HttpResponseMessage answer = await http.PutAsJsonAsync($"https://{server}/nodes/{_nodes[node]}/properties/k", value);
            if (answer.IsSuccessStatusCode)
            {
                Console.WriteLine($"{client} ok");
                return true;
            }
        }
        catch (Exception exception) when (IsOfNetwork(exception))
        {
            // It may have been done.
        }

        Console.WriteLine($"{client} unknown");
        return false;
    }

    private async Task<bool> GetAsync(int client, string server, int node)
    {
        Console.WriteLine($"{client} call get n{node}.k");
        int? value = await ReadAsync(server, node);
        Console.WriteLine(value is null ? $"{client} unknown" : string.Create(CultureInfo.InvariantCulture, $"{client} ok {value}"));
        return value is not null;
    }

    private async Task<int?> ReadAsync(string server, int node)
    {
        try
        {
            JsonElement found = await http.GetFromJsonAsync<JsonElement>($"https://{server}/nodes/{_nodes[node]}");
            JsonElement properties = found.GetProperty("properties");
            return properties.TryGetProperty("k", out JsonElement number) ? number.GetProperty("int64").GetInt32() : 0;
        }
        catch (Exception exception) when (IsOfNetwork(exception))
        {
            return null;
        }
    }

    private static bool IsOfNetwork(Exception exception) => exception is HttpRequestException or TaskCanceledException or IOException;
}
