using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace Depot.Tests;

public sealed class Cases
{
    private const string Schema = """
        DROP TABLE IF EXISTS parcels, jobs, stock;
        CREATE TABLE parcels (key uuid PRIMARY KEY);
        CREATE TABLE jobs (id int PRIMARY KEY, state text, began timestamptz);
        CREATE TABLE stock (id int PRIMARY KEY, count int);
        INSERT INTO stock VALUES (1, 100);
        """;

    [Fact]
    public Task Queue() => PostAsync("queue");

    [Fact]
    public Task Job() => PostAsync("job");

    [Fact]
    public Task Lease() => PostAsync("lease");

    [Fact]
    public Task Clean() => PostAsync("clean");

    [Fact]
    public Task Unique() => PostAsync("unique");

    [Fact]
    public Task Leak() => PostAsync("leak");

    [Fact]
    public Task Move() => PostAsync("move");

    [Fact]
    public Task Refill() => PostAsync("refill");

    [Fact]
    public Task Gate() => PostAsync("gate");

    [Fact]
    public Task Static() => PostAsync("static");

    [Fact]
    public Task Reset() => PostAsync("reset");

    private static async Task PostAsync(string name)
    {
        await Db.RunAsync(Schema);
        await using var factory = new WebApplicationFactory<Stock>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.UseSetting("Case", name)).CreateClient();
        if (name == "refill")
        {
            Assert.Equal("100", await client.GetStringAsync("/count"));
        }

        (await client.PostAsync($"/{name}", null)).EnsureSuccessStatusCode();
    }
}
