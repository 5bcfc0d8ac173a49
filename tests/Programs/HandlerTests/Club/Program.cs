using Club;

WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(args);
builder.Logging.ClearProviders();
builder.Services.AddGrpc();
builder.Services.AddScoped<Wallets>().AddMediatR(static options => options.RegisterServicesFromAssemblyContaining<Wallets>());
WebApplication app = builder.Build();
app.MapGrpcService<DeskService>();
app.Map("/upload", static () => Results.Ok());
app.Services.GetService<Lobby>()?.Map(app);
if (app.Configuration["Office"] is not null)
{
    Office.Map(app);
}

await app.RunAsync();
