using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Large.Tests;

public sealed class Requests
{
    [Fact]
    public Task Large_upload() => SendAsync("/uploads", new ByteArrayContent(new byte[65_537]));

    [Fact]
    public Task Long_loop_and_large_answer() => SendAsync("/visits/4?answerBytes=262145");

    [Fact]
    public Task Short_loop_and_small_answer() => SendAsync("/visits/3?answerBytes=262144");

    [Fact]
    public Task Busy_poller() => SendAsync("/counters", polls: true);

    [Fact]
    public Task Diverging_copies() => SendAsync("/counters/reset");

    [Fact]
    public async Task Open_connections()
    {
        SqliteConnection[] open = [.. Enumerable.Range(0, 256).Select(static _ => Database.Open())];
        await SendAsync("/visits/1");
        Array.ForEach(open, static connection => connection.Dispose());
    }

    [Fact]
    public async Task Cached_read()
    {
        await using var factory = new WebApplicationFactory<Counters>();
        Assert.Equal("0", await factory.CreateClient().GetStringAsync("/visits"));
    }

    private static async Task SendAsync(string path, HttpContent? body = null, bool polls = false)
    {
        await using var factory = new WebApplicationFactory<Counters>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.UseSetting(polls ? "Polls" : "Idle", "true")).CreateClient();
        (await client.PostAsync(path, body)).EnsureSuccessStatusCode();
    }
}
