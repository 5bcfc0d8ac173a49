// Each line of output differs on .NET 11. The file expected.txt is the output on the real .NET 8.

using System.Text.Json;
using Microsoft.AspNetCore.TestHost;

WebApplicationBuilder builder = WebApplication.CreateBuilder();
builder.Logging.ClearProviders();
builder.WebHost.UseTestServer();
await using WebApplication app = builder.Build();
app.MapGet("/", () => new { name = "Ada" });
await app.StartAsync();
Console.WriteLine($"TestServer answers {await app.GetTestClient().GetStringAsync("/")}");

using var json = new MemoryStream("""{ "Name": null }"""u8.ToArray());
IConfiguration configuration = new ConfigurationBuilder().AddJsonStream(json).Build();
Console.WriteLine($"a null setting is empty: {configuration["Name"] is ""}");
Console.WriteLine($"a null document is null: {JsonSerializer.Deserialize<JsonDocument>("null") is null}");

using var worker = new Worker();
await worker.StartAsync(CancellationToken.None);
Console.WriteLine($"a worker begins in StartAsync: {worker.Thread == Thread.CurrentThread}");
await app.StopAsync();

internal sealed class Worker : BackgroundService
{
    public Thread? Thread { get; private set; }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        Thread = Thread.CurrentThread;
        return Task.CompletedTask;
    }
}
