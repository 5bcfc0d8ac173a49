using System.Net;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Logging;
using Testcontainers.MySql;
using Testcontainers.RabbitMq;
using Xunit;

namespace Bank.Tests;

/// <summary>The variables BANK_DB and BANK_BROKER name running servers, in place of containers.</summary>
public sealed class BankTests : IAsyncLifetime
{
    private MySqlContainer? _db;
    private RabbitMqContainer? _broker;

    [Fact]
    public Task Transfer_is_accepted() => PostAsync("/transfers", broker: null, "SslMode=Preferred");

    [Fact]
    public async Task Deposit_is_accepted()
    {
        string? broker = Environment.GetEnvironmentVariable("BANK_BROKER");
        if (broker is null)
        {
            await (_broker = new RabbitMqBuilder("rabbitmq:4.0").Build()).StartAsync();
        }

        await PostAsync("/deposits", broker ?? _broker!.GetConnectionString(), "SslMode=None");
    }

    public Task InitializeAsync() => Environment.GetEnvironmentVariable("BANK_DB") is null
        ? (_db = new MySqlBuilder("mariadb:11.8").Build()).StartAsync() : Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await (_db?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_broker?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private async Task PostAsync(string path, string? broker, string options)
    {
        await using var factory = new WebApplicationFactory<Program>();
        using HttpClient client = factory.WithWebHostBuilder(builder => builder
            .UseSetting("Db", $"{_db?.GetConnectionString() ?? Environment.GetEnvironmentVariable("BANK_DB")};{options}")
            .UseSetting("Broker", broker)
            .ConfigureLogging(logging => logging.ClearProviders())).CreateClient();

        using HttpResponseMessage response = await client.PostAsync(path, content: null);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}
