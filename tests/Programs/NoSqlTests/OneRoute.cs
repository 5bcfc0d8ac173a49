using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace NoSql.Tests;

/// <summary>Hosts a route that is named like its test, and sends one request to it.</summary>
internal static class OneRoute
{
    public const string RedisAddress = "cache,password=secret";

    public static async Task SendAsync(Delegate handler, string method = "POST", [CallerMemberName] string name = "")
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting().AddStackExchangeRedisCache(options => options.Configuration = RedisAddress).AddHybridCache();
        await using WebApplication app = builder.Build();
        app.MapMethods(name, [method], handler);
        await app.StartAsync();

        using HttpResponseMessage response = await app.GetTestClient().SendAsync(new(new HttpMethod(method), name));

        response.EnsureSuccessStatusCode();
    }

    public static string? Sql(string statement)
    {
        using var connection = new SqliteConnection("Data Source=/tmp/shop.db");
        connection.Open();
        using var command = new SqliteCommand(statement, connection);
        return command.ExecuteScalar()?.ToString();
    }

    public static async Task IgnoreFailureAsync(Task call) => await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
