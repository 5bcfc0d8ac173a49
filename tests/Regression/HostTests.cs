using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>How requests get from a test to its application, and responses back.</summary>
public sealed class HostTests(DatabaseServers servers)
{
    [Theory]
    [InlineData(null)]
    [InlineData("test")]
    public async Task A_request_inherits_the_execution_context_only_if_the_test_asks_for_that(string? inherited)
    {
        var local = new AsyncLocal<string> { Value = "test" };
        HashSet<string?> seen = [];
        await using Shop shop = await StartAsync((ShopDb db) =>
        {
            seen.Add(local.Value);
            return ShopRoutes.RecordAsync(db);
        });
        if (inherited is not null)
        {
            shop.Server.PreserveExecutionContext = true;
        }

        await shop.PostAsync("/custom");
        await shop.TryAsync("/custom");

        Assert.Equal(inherited, Assert.Single(seen));
    }

    [Fact]
    public async Task A_test_that_reads_only_the_headers_gets_them_after_the_trials()
    {
        int requests = 0, requestsAtResponse = 0;
        await using Shop shop = await StartAsync(async (ShopDb db, HttpContext context) =>
        {
            requests++;
            await ShopRoutes.AddAsync(db, (int)context.Items["count"]!);
            await context.Response.WriteAsync("added");
        });

        await Trials.RunAsync("POST /custom", async () =>
        {
            await shop.Server.SendAsync(static one => (one.Request.Method, one.Request.Path, one.Items["count"]) = ("POST", "/custom", 1));
            requestsAtResponse = requests;
        }, Shop.Disposable);

        Assert.Equal(requests, requestsAtResponse);
    }

    [Fact]
    public async Task A_host_that_stops_during_the_trials_makes_them_inconclusive()
    {
        int requests = 0;
        await using Shop shop = await StartAsync(async (ShopDb db, IHostApplicationLifetime host) =>
        {
            await ShopRoutes.RecordAsync(db);
            if (++requests == 3)
            {
                host.StopApplication();
            }
        });

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("The host has stopped", failure.Message, StringComparison.Ordinal);
        Assert.Equal((5, 0), await shop.ReadAsync());
    }

    private Task<Shop> StartAsync(Delegate custom) => Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), custom);
}
