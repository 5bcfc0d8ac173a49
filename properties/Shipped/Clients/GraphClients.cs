using System.Net;
using System.Net.Http.Json;
using System.Net.Security;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;

namespace SimGraph.ShippedClients;

/// <summary>
/// HTTPS clients of the graph database. They write and read numeric properties of a few nodes, and print their requests and responses as a
/// history of registers. They rotate through the servers. After SIGTERM they check that the cluster recovers.
/// </summary>
internal sealed class GraphClients(HttpClient http, string[] servers)
{
    private const int Clients = 4;
    private const int RequestsPerTurn = 10;
    private const int NodeCount = 8;

    // Written values begin at 1.
    private const int Unset = 0;
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    private readonly string[] _nodes = new string[NodeCount];
    private int _value;
    private int _turn;

    /// <param name="certificates">The folder that holds the certificates.</param>
    /// <param name="servers">Host names.</param>
    /// <param name="members">The servers that are certain to be members at the end.</param>
    /// <param name="replica">A read replica, which must catch up.</param>
    /// <param name="usesAllRoutes">Whether a <see cref="RouteLoad"/> runs too.</param>
    public static async Task<int> RunAsync(string certificates, string[] servers, string[] members, string replica, bool usesAllRoutes)
    {
        using var handler = new SocketsHttpHandler { ConnectTimeout = RequestTimeout, SslOptions = TlsOptions(certificates) };
        using var http = new HttpClient(handler) { Timeout = RequestTimeout };
        var clients = new GraphClients(http, servers);
        var end = new TaskCompletionSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => context.Cancel = end.TrySetResult());
        for (int i = 0; i < NodeCount; i++)
        {
            await EventuallyAsync("no node can be created", () => clients.CreateNodeAsync(i));
        }

        Task routes = usesAllRoutes ? new RouteLoad(http).RunAsync([.. servers, replica], clients._nodes[0], end.Task) : Task.CompletedTask;
        await Task.WhenAll(Enumerable.Range(0, Clients).Select(client => clients.WorkAsync(client, end.Task)));
        await routes;
        await clients.CheckRecoveryAsync(members, replica);

        // A connection attempt outlives its request and even the client's disposal, and its end cannot be observed. The program runs in the
        // simulator, where this delay takes no real time.
        await Task.Delay(RequestTimeout);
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

    public static async Task EventuallyAsync(string failure, Func<Task<bool>> attempt)
    {
        using var limit = new CancellationTokenSource(RecoveryTimeout);
        while (!await attempt())
        {
            if (limit.IsCancellationRequested)
            {
                throw new TimeoutException($"{failure} after {RecoveryTimeout.TotalMinutes} minutes");
            }

            await Task.Delay(Pause);
        }
    }

    private static void Record(int process, string type, string function, int node, int? value) =>
        Console.WriteLine(JsonSerializer.Serialize(new { process, type, f = function, key = $"n{node}.k", value }));

    private string NextServer() => servers[(Interlocked.Increment(ref _turn) - 1) % servers.Length];

    private async Task<bool> CreateNodeAsync(int node)
    {
        try
        {
            using HttpResponseMessage answer = await http.PostAsJsonAsync($"https://{servers[0]}/nodes", new { });
            JsonElement created = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
            _nodes[node] = created.GetProperty("node").GetString()!;
            return true;
        }
        catch (Exception exception) when (IsNetworkError(exception))
        {
            // There is no leader yet.
            return false;
        }
    }

    private async Task WorkAsync(int client, Task end)
    {
        while (!end.IsCompleted)
        {
            // Stay with a responsive server. Otherwise most of the time would be spent waiting for unresponsive ones.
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
        int value = Interlocked.Increment(ref _value);
        Record(client, "invoke", "write", node, value);
        try
        {
            using HttpResponseMessage answer = await http.PutAsJsonAsync($"https://{server}/nodes/{_nodes[node]}/properties/k", value);
            if (answer.IsSuccessStatusCode)
            {
                Record(client, "ok", "write", node, value);
                return true;
            }
        }
        catch (Exception exception) when (IsNetworkError(exception))
        {
            // The write may have been applied.
        }

        Record(client, "info", "write", node, value);
        return false;
    }

    private async Task<bool> GetAsync(int client, string server, int node)
    {
        Record(client, "invoke", "read", node, value: null);
        int? value = await ReadAsync(server, node);
        Record(client, value is null ? "fail" : "ok", "read", node, value == Unset ? null : value);
        return value is not null;
    }

    private async Task<int?> ReadAsync(string server, int node)
    {
        try
        {
            JsonElement found = await http.GetFromJsonAsync<JsonElement>($"https://{server}/nodes/{_nodes[node]}");
            JsonElement properties = found.GetProperty("properties");
            return properties.TryGetProperty("k", out JsonElement number) ? number.GetProperty("int64").GetInt32() : Unset;
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            // This is an answer, from a state that lacks every write of the node.
            return Unset;
        }
        catch (Exception exception) when (IsNetworkError(exception))
        {
            return null;
        }
    }

    private static bool IsNetworkError(Exception exception) => exception is HttpRequestException or TaskCanceledException or IOException;
}
