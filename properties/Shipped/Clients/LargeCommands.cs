using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Storage.Graph;

namespace SimGraph.ShippedClients;

/// <summary>Sends more bytes than a server may keep in its in-memory log, without TLS, and watches the log memory metric.</summary>
internal static class LargeCommands
{
    private const string Metric = "simgraph_log_memory_bytes";
    private const long LogBytesMax = 256L << 20;
    private const int ValueBytes = 60_000;
    private const int ValuesPerCommand = 16;
    private const int CommandsPerSample = 20;

    public static async Task<int> SendAsync(string server, int port, string cluster)
    {
        using var http = new HttpClient();
        var platform = new ProductionPlatform("probe", new SocketNetwork(), new FileSystemDisk("/data"), NullLoggerFactory.Instance);
        var client = new GraphClient(platform, new ClientOptions { Addresses = [new NetworkAddress(server, port)], ClusterId = cluster });

        // The node does not exist, so the commands fill only the log, and no full memtable causes a flush.
        var operation = new SetNodeProperty(new ElementId(1), "k", PropertyValue.From(new string('x', ValueBytes)));
        var command = new GraphCommand([.. Enumerable.Repeat(operation, ValuesPerCommand)]);
        long peak = 0;
        for (long sent = 0; sent <= LogBytesMax; sent += CommandsPerSample * ValuesPerCommand * ValueBytes)
        {
            for (int i = 0; i < CommandsPerSample; i++)
            {
                await client.WriteAsync(command, CancellationToken.None);
            }

            peak = Math.Max(peak, await ReadMetricAsync(http, server));
        }

        await client.StopAsync();
        return peak is >= ValueBytes and <= LogBytesMax ? 0
            : throw new InvalidOperationException($"the log takes {peak} bytes of memory; expected {ValueBytes} to {LogBytesMax}");
    }

    private static async Task<long> ReadMetricAsync(HttpClient http, string server)
    {
        string[] lines = (await http.GetStringAsync(new Uri($"http://{server}/metrics"))).Split('\n');
        string sample = lines.Single(static line => line.StartsWith(Metric, StringComparison.Ordinal));
        return long.Parse(sample.Split(' ')[^1], CultureInfo.InvariantCulture);
    }
}
