using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Kiosk;

public sealed class SaleTests
{
    [Fact]
    public async Task A_sale_takes_one_item()
    {
        Execute("create table stock (id integer primary key, items integer); insert into stock values (1, 100)");
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting();
        await using WebApplication app = builder.Build();
        app.MapPost("/sales", static _ => SellAsync());
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        using HttpResponseMessage response = await client.PostAsync("/sales", null);

        Assert.Equal(99L, Execute("select items from stock"));
    }

    // The bug: another sale can change the stock between the two statements.
    private static Task SellAsync()
    {
        long items = (long)Execute("select items from stock")!;
        Execute($"update stock set items = {items - 1}");
        return Task.CompletedTask;
    }

    private static object? Execute(string statement)
    {
        using var connection = new SqliteConnection("Data Source=/tmp/kiosk.db");
        connection.Open();
        using var command = new SqliteCommand(statement, connection);
        return command.ExecuteScalar();
    }
}
