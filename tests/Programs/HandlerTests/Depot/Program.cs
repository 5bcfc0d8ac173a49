using System.Threading.Channels;
using Depot;

// Each case has a host of its own, so that its worker disturbs no other.
WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(args);
string? name = builder.Configuration["Case"];
builder.Logging.ClearProviders();
builder.Services.AddSingleton<Stock>().AddSingleton(Channel.CreateBounded<Guid>(10));
_ = name switch
{
    "queue" => builder.Services.AddHostedService<Packer>(),
    "job" or "lease" => builder.Services.AddHostedService<Runner>(),
    "clean" => builder.Services.AddHostedService<Cleaner>(),
    _ => null,
};
if (name == "reset")
{
    await Db.RunAsync("UPDATE stock SET count = 100");
}

WebApplication app = builder.Build();
app.MapGet("/count", static (Stock stock) => stock.CountAsync());
app.MapPost($"/{name}", Task (Stock stock, Channel<Guid> queue) => name switch
{
    "queue" => queue.Writer.WriteAsync(Guid.NewGuid()).AsTask(),
    "job" or "lease" or "clean" => Db.RunAsync("INSERT INTO jobs VALUES (1, 'new') ON CONFLICT DO NOTHING"),
    "unique" => Db.RunAsync("INSERT INTO parcels SELECT gen_random_uuid() WHERE NOT EXISTS (SELECT FROM parcels)"),
    "leak" => Stock.LeakAsync(),
    "move" => Stock.MoveAsync(),
    "refill" => stock.RefillAsync(),
    _ => stock.TakeAsync(isStatic: name == "static"),
});
await app.RunAsync();
