using System.Net.Http.Json;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

[assembly: CollectionBehavior(DisableTestParallelization = true)]

namespace Market.Tests;

public sealed class Faulty() : Cases("faulty")
{
    [Fact]
    public Task Seed() => SendAsync("seed");

    [Fact]
    public Task Lease() => SendAsync("lease", "POST lease");

    [Fact]
    public Task Upload() => SendAsync("upload", "POST upload");

    [Fact]
    public Task Tender() => SendAsync("tender", "POST tender");

    [Fact]
    public Task Price() => SendAsync("price", "POST quote", "POST price");
}

public sealed class Sound() : Cases("sound");

public abstract class Cases(string variant)
{
    private const string Schema = """
        CREATE TABLE roles (name text);
        CREATE TABLE guests (email text PRIMARY KEY);
        CREATE TABLE accounts (id integer PRIMARY KEY, balance int); INSERT INTO accounts VALUES (1, 1000000);
        CREATE TABLE refunds (id integer PRIMARY KEY, sum int); INSERT INTO refunds VALUES (1, 0);
        CREATE TABLE fees (id integer PRIMARY KEY, sum int); INSERT INTO fees VALUES (1, 0);
        CREATE TABLE prices (id integer PRIMARY KEY, amount int); INSERT INTO prices VALUES (1, 10);
        CREATE TABLE leases (id integer PRIMARY KEY, until text);
        CREATE TABLE files (id integer PRIMARY KEY, name text);
        CREATE TABLE bids (id integer PRIMARY KEY, key text);
        CREATE TABLE tenders (id integer PRIMARY KEY, key text);
        CREATE TABLE orders (key text PRIMARY KEY, state text);
        CREATE TABLE jobs (key text PRIMARY KEY, time text);
        CREATE TABLE done (key text PRIMARY KEY, time text);
        """;

    [Fact]
    public Task Seat() => SendAsync("seat", "POST seat");

    [Fact]
    public Task Withdrawal() => SendAsync("withdrawal", "POST withdrawal");

    [Fact]
    public Task Purge() => SendAsync("purge", "POST file", "POST purge");

    [Fact]
    public Task Bid() => SendAsync("bid", "POST bid");

    [Fact]
    public Task Profile() => SendAsync("profile", "GET profile ann", "GET profile bob");

    [Fact]
    public Task Order() => SendAsync("order", "POST placed/a17", "POST paid/a17");

    [Fact]
    public Task Greeting() => SendAsync("greeting", "GET greeting/en ann", "GET greeting/en bob");

    [Fact]
    public Task Refund() => SendAsync("refund", "PUT refund");

    [Fact]
    public Task Token() => SendAsync("token", "GET token");

    [Fact]
    public Task Job() => SendAsync("job", "POST job");

    /// <summary>Each request is a method, a path, and optionally a user.</summary>
    protected async Task SendAsync(string name, params string[] requests)
    {
        CreateDatabase();
        await using var factory = new WebApplicationFactory<Guest>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.UseSetting("Case", name).UseSetting("Variant", variant)
            .ConfigureServices(static all =>
                all.AddHttpClient(string.Empty).ConfigurePrimaryHttpMessageHandler(static () => new Partner())))
            .CreateClient();
        foreach (string[] words in requests.Select(static request => request.Split(' ')))
        {
            using var request = new HttpRequestMessage(new HttpMethod(words[0]), $"/{variant}/{words[1]}");
            request.Content = JsonContent.Create(new Guest("ann@example.org"));
            request.Headers.Add("User", words[^1]);
            (await client.SendAsync(request)).EnsureSuccessStatusCode();
        }
    }

    private static void CreateDatabase()
    {
        SqliteConnection.ClearAllPools();
        File.Delete(Db.File);
        using var connection = new SqliteConnection($"Data Source={Db.File}");
        connection.Open();
        using var command = new SqliteCommand(Schema, connection);
        command.ExecuteNonQuery();
    }

    private sealed class Partner : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            object answer = request.Method == HttpMethod.Post ? new { access_token = "abc", expires_in = 3600 } : 7;
            return Task.FromResult(new HttpResponseMessage { Content = JsonContent.Create(answer) });
        }
    }
}
