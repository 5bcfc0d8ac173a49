// The migration, the API and the customer of Shop.AppHost. None of them retries, so each fails if it starts too early.

using Npgsql;
using StackExchange.Redis;

WebApplicationBuilder builder = WebApplication.CreateBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Error);
builder.Services.AddServiceDiscovery().ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
await using WebApplication app = builder.Build();
if (args is ["buy"])
{
    using HttpClient client = app.Services.GetRequiredService<IHttpClientFactory>().CreateClient();
    foreach (string address in (string[])["https+http://api", "http://api-1:8080", "http://api-2:8080"])
    {
        using HttpResponseMessage answer = await client.PostAsync($"{address}/orders", content: null);
        Console.WriteLine(await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
    }

    return;
}

await using var orders = NpgsqlDataSource.Create(app.Configuration.GetConnectionString("orders")!);
if (args is ["migrate"])
{
    await Task.Delay(TimeSpan.FromSeconds(20));
    await QueryAsync("create table orders (id serial); grant select on orders to auditor");
    return;
}

await QueryAsync("select from orders");
await using ConnectionMultiplexer cache = await ConnectionMultiplexer.ConnectAsync(app.Configuration.GetConnectionString("cache")!);
Task warmUp = Task.Delay(TimeSpan.FromSeconds(10));
app.UseHttpsRedirection();
app.MapGet("/health", () => warmUp.IsCompleted ? Results.Ok() : Results.Problem());
app.MapPost("/orders", async () => !warmUp.IsCompleted ? Results.Problem() : Results.Text(
    $"order {await QueryAsync("insert into orders default values returning id")}, "
    + $"total {await cache.GetDatabase().StringIncrementAsync("total", 5)} {app.Configuration["Currency"]}, "
    + app.Environment.EnvironmentName));
await app.RunAsync();

async Task<object?> QueryAsync(string text)
{
    await using NpgsqlCommand command = orders.CreateCommand(text);
    return await command.ExecuteScalarAsync();
}
