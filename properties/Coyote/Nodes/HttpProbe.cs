using System.Globalization;
using SimGraph.Coyote.Platform;
using SimGraph.Http;
using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Http;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>The HTTP service of one member, and requests whose responses are checked.</summary>
internal sealed class HttpProbe(CoyotePlatform machine, TaskScope scope, ChangeFeed changes, HttpService service, ClusterHistory history)
{
    internal const string Drained = "a write is acknowledged during the drain";
    internal const string CutOff = "a write is cut off";
    private bool _isStopping;

    /// <summary>Starts the cluster, with the service on a random member.</summary>
    internal static async Task<HttpProbe> StartAsync(ThreeNodes cluster, TimeSpan drainLimit)
    {
        CoyotePlatform machine = cluster.AddMachine("http");
        var scope = new TaskScope(machine.Tasks, "host");
        var changes = new ChangeFeed(machine, scope, applied: 0, new ChangeFeedOptions { StopLimit = ThreeNodes.Never });
        ClusterMember member = cluster.ChooseMember();
        member.Changes = changes;
        await cluster.StartAsync(cluster.Members);
        member.Changes = null;
        var service = new HttpService(machine, new HttpParts(member.Node, changes), new HttpOptions
        {
            Cluster = cluster.ClientOptions,
            ClientsMax = 2,
            Workers = new WorkerPoolOptions { Workers = 2, StopLimit = ThreeNodes.Never },
            DrainLimit = drainLimit,
            RequestLimit = ThreeNodes.Never,
            ExplainLimit = ThreeNodes.Never,
            WriteLimit = ThreeNodes.Never,
            StopLimit = ThreeNodes.Never,
        });
        return new HttpProbe(machine, scope, changes, service, cluster.History);
    }

    /// <summary>Adds the response to a write to the history.</summary>
    internal static void Record(ClusterHistory history, string label, MemoryExchange exchange, bool isStopping)
    {
        // A response can be cut after its status, and then has no body.
        if (exchange.IsCut || exchange.Code == "outcome-unknown")
        {
            history.OutcomeUnknown();
            history.Reachable(CutOff);
        }
        else if (exchange.Status == 201)
        {
            string created = exchange.Json.GetProperty("node").GetString()!;
            history.Acknowledged(label, new ElementId(ulong.Parse(created, CultureInfo.InvariantCulture)));
            history.Sometimes(isStopping, Drained);
        }
        else
        {
            Assert.True(exchange.Status == 503, $"a write is answered with {exchange.Status}: {exchange.Text}");
            history.Refused(label);
        }
    }

    internal async Task WriteAsync()
    {
        string label = history.BeginWrite();
        var exchange = new MemoryExchange("POST", "/nodes", $$"""{"labels":["{{label}}"]}""");
        await service.ServeAsync(exchange);
        Record(history, label, exchange, _isStopping);
    }

    internal async Task ReadAsync(string target)
    {
        var exchange = new MemoryExchange("GET", target);
        await service.ServeAsync(exchange);
        Assert.True(exchange.Status is 200 or 503 || exchange.IsCut, $"{target} is answered with {exchange.Status}: {exchange.Text}");
    }

    internal async Task StopAsync()
    {
        _isStopping = true;
        await service.StopAsync();
        await changes.StopAsync();
        await scope.StopAsync(ThreeNodes.Never);
        machine.AssertStopped();
    }
}
