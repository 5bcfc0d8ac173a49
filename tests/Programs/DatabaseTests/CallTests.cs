using System.Data;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Makes calls whose faults differ: a serializable transaction, a stubbed HTTP client, and SQLite without a host.</summary>
public sealed class CallTests
{
    [Fact]
    public async Task Web()
    {
        await using var database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting().AddHttpClient(string.Empty).ConfigurePrimaryHttpMessageHandler(static () => new Stub());
        await using WebApplication app = builder.Build();
        app.MapPost("/deposits", _ => DepositAsync(database, app.Services.GetRequiredService<HttpClient>()));
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        using HttpResponseMessage response = await client.PostAsync(new Uri("/deposits", UriKind.Relative), content: null);

        Assert.True(response.IsSuccessStatusCode);
    }

    [Fact]
    public async Task Direct()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        await connection.OpenAsync();
        using var schema = new SqliteCommand("CREATE TABLE seats (number int)", connection);
        await schema.ExecuteNonQueryAsync();

        Assert.Equal(2, await Seats.ReserveAsync(connection));
    }

    private static async Task DepositAsync(NpgsqlDataSource database, HttpClient mail)
    {
        await using NpgsqlConnection connection = await database.OpenConnectionAsync();
        await using NpgsqlTransaction transaction = await connection.BeginTransactionAsync(IsolationLevel.Serializable);
        await using var insert = new NpgsqlCommand("INSERT INTO deposits (account, amount) VALUES ('eve', 5)", connection);
        await insert.ExecuteNonQueryAsync();
        await transaction.CommitAsync();
        using HttpResponseMessage response = await mail.PostAsync(new Uri("https://mail.test/receipts"), content: null);
        response.EnsureSuccessStatusCode();
    }

    private sealed class Stub : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage());
    }
}
