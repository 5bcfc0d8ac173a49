using Tickets;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddSqlite<TicketsDb>(builder.Configuration["Db"] ?? "Data Source=tickets.db");
WebApplication app = builder.Build();

using (IServiceScope scope = app.Services.CreateScope())
{
    await scope.ServiceProvider.GetRequiredService<TicketsDb>().Database.EnsureCreatedAsync();
}

app.MapGet("/shows/{id}", BoxOffice.FindAsync);
app.MapPost("/shows/{id}/tickets", BoxOffice.SellAsync);
await app.RunAsync();
