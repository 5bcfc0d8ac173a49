using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Logging;

namespace Tickets.Tests;

/// <summary>Starts the service with a new SQLite database.</summary>
public sealed class TicketsFactory : WebApplicationFactory<Program>
{
    private readonly string _database = Path.GetTempFileName();

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        File.Delete(_database);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
        .UseSetting("Db", $"Data Source={_database};Pooling=false")
        .ConfigureLogging(logging => logging.ClearProviders());
}
