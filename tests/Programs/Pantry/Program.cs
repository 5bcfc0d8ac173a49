using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Pantry;

const string Code = "48213";

// Without the arguments, no setting of a WebApplicationFactory arrives before Build().
WebApplicationBuilder builder = WebApplication.CreateBuilder();
ConfigurationManager settings = builder.Configuration;

// Only this code can read the escaped setting, so it stands for a connection string that is a constant.
string inCode = Uri.UnescapeDataString(settings["Escaped"]!);
settings.AddInMemoryCollection([new("ConnectionStrings:Pantry", inCode), new("ConnectionStrings:Cache", "cache.invalid")]);
string? way = settings["Way"], configured = settings.GetConnectionString("Pantry");
Lazy<NpgsqlDataSource> source = new(() => NpgsqlDataSource.Create(inCode));
builder.Services.AddDbContext<PantryDb>(options => _ = way switch
{
    "PostgreSql" => options.UseNpgsql(configured),
    "data source in code" => options.UseNpgsql(source.Value),
    "MariaDb in code" => options.UseMySql(inCode, MariaDbServerVersion.LatestSupportedServerVersion),
    "MariaDb" => options.UseMySql(configured, ServerVersion.AutoDetect(configured)),
    "in code" or "without context" => options.UseSqlite(inCode),
    _ => options.UseSqlite(configured),
});
builder.Services.AddSingleton<IMailSender>(static _ => throw new InvalidOperationException("The real sender is used."));
builder.Services.AddAuthorization().AddAuthentication().AddBearerToken();
if (way == "without EF Core")
{
    using var connection = new SqliteConnection(configured);
    using var command = new SqliteCommand("CREATE TABLE Versions (Number)", connection);
    await connection.OpenAsync();
    await command.ExecuteNonQueryAsync();
}

_ = way == "with cache" ? settings.GetConnectionString("Cache") : null;
WebApplication app = builder.Build();
Task created;
using (way == "without context" ? ExecutionContext.SuppressFlow() : (IDisposable?)null)
{
    created = Task.Run(CreateDatabase);
}

await created;
app.MapPost("/jars", static async (PantryDb db, IMailSender mail) =>
{
    db.Jars.Add(new() { Cookies = 10 });
    await db.SaveChangesAsync();
    mail.Send($"Your code is {Code}.");
}).RequireAuthorization(static policy => policy.RequireRole("Cook"));
app.MapPost("/jars/{id}/grab", static async (int id, PantryDb db) =>
{
    (await db.Jars.SingleAsync(jar => jar.Id == id)).Cookies--;
    await db.SaveChangesAsync();
});
app.MapPost("/jars/{id}/take", static async (int id, string code, PantryDb db) => code == Code
    ? Results.Ok(await db.Jars.Where(jar => jar.Id == id).ExecuteUpdateAsync(set => set.SetProperty(j => j.Cookies, j => j.Cookies - 1)))
    : Results.BadRequest());
app.MapPost("/jars/pair", static async (PantryDb db) =>
{
    db.Jars.Add(new() { Cookies = 1 });
    await db.SaveChangesAsync();
    await db.Jars.Where(static jar => jar.Id == 1).ExecuteUpdateAsync(static set => set.SetProperty(j => j.Cookies, j => j.Cookies - 1));
});
app.MapPost("/orders", async () =>
{
    using var client = new HttpClient();
    return settings["Supplier"] is { } supplier ? await client.GetStringAsync(new Uri(supplier)) : "no supplier";
});
await app.RunAsync();

void CreateDatabase()
{
    using IServiceScope scope = app.Services.CreateScope();
    PantryDb db = scope.ServiceProvider.GetRequiredService<PantryDb>();
    if (way == "changed later")
    {
        db.Database.SetConnectionString(inCode);
    }

    db.Database.EnsureDeleted();
    db.Database.EnsureCreated();
    if (settings["Statement"] is { } statement)
    {
        db.Database.ExecuteSqlRaw(statement);
    }
}
