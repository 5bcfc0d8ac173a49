using System.Globalization;
using Diary;

if (args is ["job", string job])
{
    return Jobs.Run(job);
}

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
WebApplication app = builder.Build();
if (app.Configuration["Needs"] is { } needed)
{
    using var http = new HttpClient();
    _ = (await http.GetStringAsync(new Uri(needed)))[app.Configuration.GetValue<int>("Reads")];
}

if (app.Configuration.GetValue<TimeSpan?>("Drains") is { } drain)
{
    app.Lifetime.ApplicationStopped.Register(() => Thread.Sleep(drain));
}

app.MapStaticAssets();
app.MapControllers();
app.MapGet("/folders", static () => $"{AppContext.BaseDirectory} {Environment.CurrentDirectory} {File.Exists("/Diary/Diary.dll")}");
app.MapGet("/locale", () => $"{TimeZoneInfo.Local.Id} {CultureInfo.CurrentCulture} {app.Configuration["HOSTNAME"]}");
app.Run();
return 0;
