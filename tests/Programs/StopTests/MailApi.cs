using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace StopTests;

/// <summary>A service whose requests start work that no class owns.</summary>
public sealed class MailApi
{
    private int _sent;

    public static async Task Main(string[] arguments)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder(arguments);
        builder.Services.AddSingleton<Jobs>().AddHostedService<Sweeper>();
        WebApplication app = builder.Build();
        var mail = new MailApi();
        app.MapGet("/forgotten", () => { _ = mail.SendAsync(CancellationToken.None); });
        app.MapGet("/cancelled", () => { _ = mail.SendAsync(app.Lifetime.ApplicationStopping); });
        app.MapGet("/tracked", (Jobs jobs) => jobs.Add(mail.SendAsync(CancellationToken.None)));
        app.MapGet("/sent", () => Volatile.Read(ref mail._sent));
        if (app.Configuration["polls"] is not null)
        {
            _ = PollAsync();
        }

        await app.RunAsync();
        await mail.SendAsync(CancellationToken.None);
    }

    private static async Task PollAsync()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(30));
        }
    }

    private async Task SendAsync(CancellationToken cancellation)
    {
        await Task.Delay(200, cancellation);
        Interlocked.Increment(ref _sent);
    }

    private sealed class Jobs : List<Task>, IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(Task.WhenAll(this));
    }

    /// <summary>Ends only if the whole host is stopped.</summary>
    private sealed class Sweeper(IHostApplicationLifetime lifetime) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => SweepAsync(lifetime.ApplicationStopping);

        private static async Task SweepAsync(CancellationToken stopping) => await Task.Delay(TimeSpan.FromHours(1), stopping);
    }
}
