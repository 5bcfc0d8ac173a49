using System.Text.Json.Nodes;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;

namespace SimGraph.ShippedClients;

/// <summary>What an operator does if a voter is gone, and another has cut a torn write from its log. The faults must have ended.</summary>
internal static class CutLogs
{
    private const string Advice = "--accept-cut-log";

    /// <summary>
    /// Fails if the voters whose health does not recommend --accept-cut-log are a majority: they should have elected a leader, and a
    /// restart would hide that. The list excludes the lost voter, which still counts toward the size of the cluster.
    /// </summary>
    public static async Task<int> ExpectUncertainAsync(string certificates, string[] voters)
    {
        using var handler = new SocketsHttpHandler { SslOptions = GraphClients.TlsOptions(certificates) };
        using var http = new HttpClient(handler);
        List<string> healths = [];
        foreach (string voter in voters)
        {
            using HttpResponseMessage response = await http.GetAsync(new Uri($"https://{voter}/health/ready"));
            healths.Add($"{voter}: {await response.Content.ReadAsStringAsync()}");
        }

        int certain = healths.Count(static health => !health.Contains(Advice, StringComparison.Ordinal));
        int majority = ((voters.Length + 1) / 2) + 1;
        return certain < majority ? 0 : throw new InvalidOperationException(
            $"the replacement fails, although the logs of a majority are certain: {string.Join(' ', healths)}");
    }

    /// <summary>Runs on the machine of a stopped node, and writes a configuration file that accepts the cut of its log, if any.</summary>
    public static async Task<int> WriteSettingsAsync(string certificates, string path)
    {
        ProductionPlatform platform = await NodePort.OpenPlatformAsync(certificates);
        await using var scope = new TaskScope(platform.Tasks, "operator");
        WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, scope, new() { Directory = "log" }, CancellationToken.None);
        var settings = new JsonObject { ["AcceptCutLog"] = log.Recovered.Cut.Term };
        await log.StopAsync();
        await File.WriteAllTextAsync(path, settings.ToJsonString());
        return 0;
    }
}
