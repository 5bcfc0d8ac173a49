// An application without tests, whose settings name a real database, a real folder and a real server.
using Notes;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Configuration.AddIniFile("partner.ini");
builder.Services.AddSingleton(new HttpClient { BaseAddress = new Uri(builder.Configuration["Partner"]!) });
builder.Services.AddSingleton<IEmailSender>(static _ => throw new InvalidOperationException("There is no mail server."));
builder.Services.AddAuthentication().AddCookie();
builder.Services.AddControllers();
WebApplication app = builder.Build();
NotesController.Execute(app.Configuration, "CREATE TABLE IF NOT EXISTS notes (text); CREATE TABLE users (name PRIMARY KEY, active)");
app.Map("/careless", branch => branch.Run(context =>
    Results.BadRequest($"{context.Request.QueryString} is not {app.Configuration["Shop:Secret"]}").ExecuteAsync(context)));
app.MapControllers();
await app.RunAsync();
