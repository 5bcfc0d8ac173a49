#:sdk Microsoft.NET.Sdk.Web
#:package Npgsql@11.0.0
#:property PublishAot=false
using Npgsql;

WebApplication app = WebApplication.Create(args);
await using var db = NpgsqlDataSource.Create(app.Configuration.GetConnectionString("Db")!);

app.MapPost("/orders/{id}", async (int id) =>
{
    await using NpgsqlCommand insert = db.CreateCommand("INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING");
    insert.Parameters.AddWithValue(id);
    await insert.ExecuteNonQueryAsync();
});
app.MapGet("/orders/{id}/count", async (int id) =>
{
    await using NpgsqlCommand count = db.CreateCommand("SELECT count(*) FROM orders WHERE id = $1");
    count.Parameters.AddWithValue(id);
    return $"{await count.ExecuteScalarAsync()}";
});
await app.RunAsync();
