using Microsoft.AspNetCore.Mvc.Testing;
using MySql.Data.MySqlClient;
using Xunit;

namespace Jobs.Tests;

public sealed class HostTests
{
    [Fact]
    public Task Hangfire() => PostAsync("hangfire");

    [Fact]
    public Task Quartz() => PostAsync("quartz");

    [Fact]
    public Task Restock() => PostAsync("restock");

    [Fact]
    public Task Serilog() => PostAsync("serilog");

    [Fact]
    public Task Sink() => PostAsync("sink");

    [Fact]
    public async Task MySql()
    {
        await using var otherClient = new MySqlConnection("Server=localhost;User=root;Password=any");
        await otherClient.OpenAsync();
        await PostAsync("mysql");
    }

    private static async Task PostAsync(string mode)
    {
        await using var factory = new WebApplicationFactory<Store>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.UseSetting("Mode", mode)).CreateClient();
        (await client.PostAsync($"/{mode}", null)).EnsureSuccessStatusCode();
    }
}
