using System.Data.Common;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Sends one request to a route that executes SQL.</summary>
internal static class SqlRoute
{
    public const string Postgres = "Host=db;Username=postgres;Password=secret";
    public const string SqliteFile = "Data Source=/tmp/rows.db;Pooling=false";

    /// <summary>Only the first execution of the route applies the migration.</summary>
    public static async Task PostAsync(string address, string schema, string change, string? migration = null)
    {
        // A database in memory ends with its last connection.
        await using DbConnection keeper = Create(address);
        await ExecuteAsync(keeper, schema);
        await PostAsync(async () =>
        {
            await ExecuteAsync(address, migration + change);
            migration = null;
        });
    }

    public static async Task PostAsync(Func<Task> handle)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting();
        await using WebApplication app = builder.Build();
        app.MapPost("/rows", _ => handle());
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        using HttpResponseMessage response = await client.PostAsync(new Uri("/rows", UriKind.Relative), content: null);

        Assert.True(response.IsSuccessStatusCode);
    }

    public static async Task ExecuteAsync(string address, string sql)
    {
        await using DbConnection connection = Create(address);
        await ExecuteAsync(connection, sql);
    }

    private static DbConnection Create(string address) => address.Split('=')[0] switch
    {
        "Host" => new NpgsqlConnection(address),
        "Server" => new MySqlConnection(address),
        _ => new SqliteConnection(address),
    };

    private static async Task ExecuteAsync(DbConnection connection, string sql)
    {
        await connection.OpenAsync();
        await RunAsync(connection, sql);
    }

    public static async Task RunAsync(DbConnection connection, string sql)
    {
        await using DbCommand command = connection.CreateCommand();
#pragma warning disable CA2100 // The tests provide all statements.
        command.CommandText = sql;
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync();
    }
}
