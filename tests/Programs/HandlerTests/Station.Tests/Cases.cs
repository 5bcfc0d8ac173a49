using Microsoft.AspNetCore.Mvc.Testing;
using Npgsql;
using Xunit;

namespace Station.Tests;

public sealed class Cases
{
    private const string Schema = """
        DROP TABLE IF EXISTS passages, visits;
        CREATE TABLE passages (key uuid PRIMARY KEY);
        CREATE TABLE visits (key uuid PRIMARY KEY);
        """;

    [Fact]
    public Task Turnstile() => PostAsync("turnstile");

    [Fact]
    public Task Patient() => PostAsync("patient");

    [Fact]
    public Task Sweep() => PostAsync("sweep");

    [Fact]
    public Task Book() => PostAsync("book");

    [Fact]
    public Task Reminder() => PostAsync("reminder");

    [Fact]
    public Task Label() => PostAsync("label");

    [Fact]
    public Task Progress() => PostAsync("progress");

    private static async Task PostAsync(string name)
    {
        await using var db = NpgsqlDataSource.Create(Sql.Address);
        await db.RunAsync(Schema);
        await using var factory = new WebApplicationFactory<Shelf>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.UseSetting("Case", name)).CreateClient();
        (await client.PostAsync($"/{name}", null)).EnsureSuccessStatusCode();

        // This time is virtual. The work of the request ends before the host does.
        await Task.Delay(TimeSpan.FromSeconds(1));
    }
}
