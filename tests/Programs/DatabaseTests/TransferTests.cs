using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Sends a request whose two statements have no transaction.</summary>
public sealed class TransferTests
{
    [Fact]
    public async Task Transfers()
    {
        await using var database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting();
        await using WebApplication app = builder.Build();
        app.MapGet("/untested", static _ => Task.CompletedTask);
        app.MapPost("/transfers", async context =>
        {
            await using NpgsqlCommand debit = database.CreateCommand("UPDATE accounts SET balance = balance - 30 WHERE id = 1");
            await using NpgsqlCommand credit = database.CreateCommand("UPDATE accounts SET balance = balance + 30 WHERE id = 2");
            await debit.ExecuteNonQueryAsync(CancellationToken.None);
            await credit.ExecuteNonQueryAsync(CancellationToken.None);
        });
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        using HttpResponseMessage response = await client.PostAsync(new Uri("/transfers", UriKind.Relative), content: null);

        Assert.True(response.IsSuccessStatusCode);
    }
}
