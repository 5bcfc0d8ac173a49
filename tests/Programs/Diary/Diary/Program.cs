using System.Globalization;
using Diary;
using Microsoft.Extensions.Caching.Hybrid;

if (args is ["job", string job])
{
    return Jobs.Run(job);
}

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHybridCache();
WebApplication app = builder.Build();
if (app.Configuration["Needs"] is { } needed)
{
    using var http = new HttpClient();
    _ = (await http.GetStringAsync(new Uri(needed)))[app.Configuration.GetValue<int>("Reads")];
}

if (app.Configuration["Guesses"] is { } asked)
{
    using var http = new HttpClient();
    Task call = Task.Run(() => http.GetStringAsync(new Uri(asked)));
    await Task.Delay(100);
    _ = call.Exception is null ? 0 : throw new InvalidOperationException("the table already exists");
}

if (app.Configuration["Relays"] is { } source)
{
    app.MapGet("/relay", async () =>
    {
        using var http = new HttpClient();
        try
        {
            await http.GetStringAsync(new Uri(source));
        }
        catch (HttpRequestException)
        {
            app.Lifetime.StopApplication();
        }
    });
}

if (app.Configuration.GetValue<TimeSpan?>("Drains") is { } drain)
{
    app.Lifetime.ApplicationStopped.Register(() => Thread.Sleep(drain));
}

if (app.Configuration["Tells"] is { } told)
{
    app.Lifetime.ApplicationStopped.Register(() =>
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(HttpMethod.Get, told);
        http.Send(request).Dispose();
    });
}

app.MapStaticAssets();
app.MapControllers();
app.MapGet("/folders", static () => $"{AppContext.BaseDirectory} {Environment.CurrentDirectory} {File.Exists("/Diary/Diary.dll")}");
app.MapGet("/locale", () => $"{TimeZoneInfo.Local.Id} {CultureInfo.CurrentCulture} {app.Configuration["HOSTNAME"]}");
app.MapGet("/slow", static (HybridCache cache, CancellationToken token) => cache.GetOrCreateAsync(
    "key",
    static async _ =>
    {
        await Task.Delay(TimeSpan.FromHours(1), CancellationToken.None);
        return "value";
    },
    cancellationToken: token));
app.Run();
return 0;
