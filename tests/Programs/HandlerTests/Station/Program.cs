using Npgsql;
using Station;

// Each case has a host of its own, so that its worker disturbs no other.
WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(args);
builder.Logging.ClearProviders();
builder.Services.AddSingleton(_ => NpgsqlDataSource.Create(Sql.Address));
builder.Services.AddScoped<Shelf>().AddSingleton<Turnstile>().AddSingleton<PatientTurnstile>();
if (builder.Configuration["Case"] == "sweep")
{
    builder.Services.AddHostedService<Sweeper>();
}

WebApplication app = builder.Build();
app.MapPost("/turnstile", static (Turnstile turnstile) => turnstile.Pass());
app.MapPost("/patient", static (PatientTurnstile turnstile) => turnstile.Pass());
app.MapPost("/sweep", static () => { });
app.MapPost("/book", static (IServiceProvider services, NpgsqlDataSource db) => Books.ReturnAsync(services, db));
app.MapPost("/reminder", static (IServiceProvider services) => { _ = Books.RemindAsync(services); });
app.MapPost("/label", static (HttpRequest request) => Books.LabelAsync(request));
app.MapPost("/progress", static () => Progress.FollowAsync());
await app.RunAsync();
