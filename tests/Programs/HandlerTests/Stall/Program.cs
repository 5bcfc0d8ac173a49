// An application with forms and without tests. Only its checkout is faulty.
using Microsoft.AspNetCore.Mvc;
using Stall;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddSession();
builder.Services.AddRazorPages();
WebApplication app = builder.Build();
ShopModel.Execute("CREATE TABLE IF NOT EXISTS stock (id PRIMARY KEY, count); CREATE TABLE IF NOT EXISTS reviews (text)");
ShopModel.Execute("INSERT OR IGNORE INTO stock VALUES (1, 5000)");
app.UseSession();
app.UseAntiforgery();
app.MapRazorPages();
app.MapPost("/wishes", static ([FromForm] int count) => ShopModel.Execute($"INSERT INTO reviews VALUES ({count})"));
await app.RunAsync();
