using Bank.Api;
using MySqlConnector;

WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(args);
bool isRepaired = builder.Configuration.GetValue<bool>("REPAIRED");
builder.Services.AddSingleton(_ => new MySqlDataSource(builder.Configuration["Db"]!));
builder.Services.AddSingleton<Database>();
if (builder.Configuration["Broker"] is [_, ..] broker)
{
    builder.Services.AddSingleton(services => new Deposits(services.GetRequiredService<Database>(), new Uri(broker), isRepaired));
    builder.Services.AddHostedService(services => services.GetRequiredService<Deposits>());
}

WebApplication app = builder.Build();
Database db = app.Services.GetRequiredService<Database>();
await db.CreateAsync();
app.MapPost("/deposits", () => app.Services.GetRequiredService<Deposits>().AddAsync());
app.MapPost("/transfers", async () =>
{
    const string Debit = "UPDATE `accounts` SET balance = balance - @value WHERE id = 1";
    const string Credit = "UPDATE `accounts` SET balance = balance + @value WHERE id = 2";
    if (isRepaired)
    {
        await db.CommitAsync(30, Debit, Credit);
        return;
    }

    // Bug: two commits.
    await db.ExecuteAsync(30, Debit);
    await db.ExecuteAsync(30, Credit);
});
await app.RunAsync();
