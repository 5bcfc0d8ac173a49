using Bakery;
using Microsoft.AspNetCore.Identity;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddSqlite<BakeryDb>(builder.Configuration.GetConnectionString("Bakery"));
builder.Services.AddSingleton<PasswordHasher<Customer>>().AddAuthorization().AddAuthentication().AddBearerToken();
WebApplication app = builder.Build();

using (IServiceScope scope = app.Services.CreateScope())
{
    await scope.ServiceProvider.GetRequiredService<BakeryDb>().Database.EnsureCreatedAsync();
}

app.MapPost("/auth/register", Accounts.RegisterAsync);
app.MapPost("/auth/login", Accounts.LogInAsync);
app.MapPost("/products", Counter.AddProductAsync).RequireAuthorization(policy => policy.RequireRole("Baker"));
app.MapPost("/cart/items", Counter.AddToCartAsync).RequireAuthorization();
app.MapPost("/orders", Counter.OrderAsync).RequireAuthorization();
app.MapPost("/payments/confirm", Counter.ConfirmPaymentAsync);
app.MapGet("/orders/{id}/receipt", Counter.ReceiptAsync);
await app.RunAsync();
