using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Sends requests that need a partner, a cancellation or background work.</summary>
public sealed class WalletTests : IDisposable
{
    private readonly NpgsqlDataSource _database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
    private readonly SemaphoreSlim _charging = new(1);

    public void Dispose()
    {
        _database.Dispose();
        _charging.Dispose();
    }

    [Fact]
    public async Task Sends()
    {
        await using NpgsqlConnection shared = await _database.OpenConnectionAsync();
        await using NpgsqlTransaction transaction = await shared.BeginTransactionAsync();
        await using var uncommitted = new NpgsqlCommand("INSERT INTO deposits VALUES (DEFAULT, 'bob', 1)", shared);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting().AddHostedService(_ => new Bookkeeper(this));
        await using WebApplication app = builder.Build();
        app.MapPost("/fees", context => ChargeAsync(context.RequestAborted));
        app.MapPost("/deposits", async _ => await QueryAsync("INSERT INTO deposits VALUES (DEFAULT, 'ada', 5)"));
        app.MapPost("/bonuses", async _ => await QueryAsync("UPDATE accounts SET balance = balance + 10 WHERE id = 1"));
        app.MapPost("/uncommitted", async _ => await uncommitted.ExecuteNonQueryAsync());
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        foreach (string path in (string[])["/fees", "/deposits", "/uncommitted"])
        {
            using HttpResponseMessage response = await client.PostAsync(new Uri(path, UriKind.Relative), content: null);
            Assert.True(response.IsSuccessStatusCode);
        }
    }

    // The lock excludes another fee, but no bonus. A cancellation does not release it.
    private async Task ChargeAsync(CancellationToken cancellation)
    {
        await _charging.WaitAsync(cancellation);
        try
        {
            object? balance = await QueryAsync("SELECT balance FROM accounts WHERE id = 1");
            cancellation.ThrowIfCancellationRequested();
            await QueryAsync($"UPDATE accounts SET balance = {balance} - 1 WHERE id = 1");
            _charging.Release();
        }
        catch (NpgsqlException)
        {
            _charging.Release();
            throw;
        }
    }

    private async Task<object?> QueryAsync(string sql)
    {
        await using NpgsqlCommand command = _database.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Treats the deposits as an outbox. An error stops the host.</summary>
    private sealed class Bookkeeper(WalletTests wallet) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10));
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                await wallet.QueryAsync("""
                    WITH booked AS (DELETE FROM deposits RETURNING amount)
                    UPDATE accounts SET balance = balance + (SELECT coalesce(sum(amount), 0) FROM booked) WHERE id = 2
                    """);
            }
        }
    }
}
