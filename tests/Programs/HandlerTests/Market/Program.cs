using Market;

// Each case has a host of its own. The same code serves /faulty/NAME and /sound/NAME.
WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(args);
string name = builder.Configuration["Case"]!, variant = builder.Configuration["Variant"]!;
bool isSound = variant == "sound";
builder.Logging.ClearProviders();
builder.Services.AddMemoryCache().AddHttpClient();
if (Workers.RoundOf(name, isSound) is { } round)
{
    builder.Services.AddHostedService(_ => new Poller(round));
}

WebApplication app = builder.Build();
if (name == "seed" && Db.Run("SELECT name FROM roles") is [])
{
    Db.Run("INSERT INTO roles VALUES ('admin')");
}

if (name == "upload")
{
    Db.Run("DELETE FROM orders WHERE state = 'open'");
}

RouteGroupBuilder routes = app.MapGroup($"/{variant}");
Limits.Map(routes, isSound);
Orders.Map(routes, isSound);
Lifetimes.Map(routes, isSound);
Workers.Map(routes, isSound);
await app.RunAsync();
