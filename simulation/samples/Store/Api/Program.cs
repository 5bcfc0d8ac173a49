// A store with eight common bugs, none of which fails its tests. The setting REPAIRED=true switches to the repairs.

using Microsoft.EntityFrameworkCore;
using StackExchange.Redis;
using Store.Api;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new Edition(IsRepaired: builder.Configuration.GetValue<bool>("REPAIRED")));
builder.Services.AddDbContext<StoreDb>(options => options.UseNpgsql(Setting("Db")));
builder.Services.AddDbContext<RetryingDb>(options => options.UseNpgsql(Setting("Db"), db => db.EnableRetryOnFailure(maxRetryCount: 3)));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(Setting("Cache")));
builder.Services.AddSingleton(_ => new HttpClient { BaseAddress = new Uri(Setting("Payments")), Timeout = TimeSpan.FromSeconds(5) });
builder.Services.AddSingleton<Invoices>();
builder.Services.AddHostedService<Shipper>();

WebApplication app = builder.Build();
app.MapPost("/transfers", Transfers.CreateAsync);
app.MapPost("/reviews", Reviews.CreateAsync);
app.MapPut("/products/{id}/price/{price}", Prices.SetAsync);
app.MapGet("/products/{id}/price", Prices.GetAsync);
app.MapPost("/coupons/{id}/redeem/{account}", Coupons.RedeemAsync);
app.MapPost("/orders/{id}/pay", Orders.PayAsync);
app.MapPost("/invoices", (Invoices invoices, StoreDb db) => invoices.CreateAsync(db));
app.MapGet("/accounts/{id}", Accounts.GetBalanceAsync);

// The store accepts requests only after it has reached both servers.
app.Services.GetRequiredService<IConnectionMultiplexer>();
await using (AsyncServiceScope scope = app.Services.CreateAsyncScope())
{
    await scope.ServiceProvider.GetRequiredService<StoreDb>().Database.EnsureCreatedAsync();
}

await app.RunAsync();

string Setting(string name) => builder.Configuration[name] ?? throw new InvalidOperationException($"The setting {name} is missing.");
