using Large;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Logging.ClearProviders();
builder.Services.AddSingleton<Counters>();
if (builder.Configuration["Polls"] is not null)
{
    builder.Services.AddHostedService<Poller>();
}

Database.Execute("CREATE TABLE IF NOT EXISTS visits (id INTEGER PRIMARY KEY)");
WebApplication app = builder.Build();

// All uploads write one dictionary without a lock.
var uploads = new Dictionary<Guid, long?>();
app.MapPost("/uploads", (HttpRequest request) => { uploads[Guid.NewGuid()] = request.ContentLength; });

app.MapPost("/visits/{count}", (int count, int answerBytes = 0) =>
{
    for (int round = 0; round < count; round++)
    {
        Database.Execute("INSERT INTO visits DEFAULT VALUES");
    }

    return new string('a', answerBytes);
});

object? cached = null;
app.MapGet("/visits", () => cached ??= Database.Execute("SELECT count(*) FROM visits"));
app.MapPost("/counters", (Counters counters) => counters.Increment());
app.MapPost("/counters/reset", (Counters counters) => counters.ResetOnceAsync());
app.Run();
