using Xunit;

namespace SimGraph.Tests.Http;

public sealed class ClusterHeaderTests
{
    private const string Name = "SimGraph-Cluster";

    [Theory]
    [InlineData("GET", "/labels?at-least=1", null, 200)]
    [InlineData("POST", "/nodes", "{}", 201)]
    public void A_request_is_served_only_by_the_cluster_that_it_names(string method, string target, string? body, int status) =>
        HttpLab.Run(2, async lab =>
        {
            await lab.UntilAsync(() => Array.TrueForAll(lab.Nodes, static node => node.Cluster.IsKnown));
            string uid = Assert.Single((await lab.AskAsync(1, "GET", "/labels")).Head!.Headers, header => header.Key == Name).Value;
            var other = new MemoryExchange(method, target, body) { Headers = { [Name] = "0000000000000001" } };
            await lab.Services[1].ServeAsync(other);
            Assert.Equal((409, "other-cluster"), (other.Status, other.Code));
            Assert.Equal("{\"nodes\":0}\n", (await lab.AskAsync(1, "GET", "/count")).Text);

            var same = new MemoryExchange(method, target, body) { Headers = { [Name] = uid } };
            await lab.Services[1].ServeAsync(same);
            Assert.Equal(status, same.Status);
        });
}
