using System.Net;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using NSubstitute;
using Xunit;

namespace Club.Tests;

public sealed class Conditions
{
    [Fact]
    public async Task Office_works()
    {
        string file = Path.GetTempFileName();
        await using var factory = new WebApplicationFactory<Wallets>();
        WebApplicationFactory<Wallets> app = factory.WithWebHostBuilder(host => host.UseSetting("Office", "open").ConfigureServices(all =>
        {
            all.AddDbContext<ClubDb>(options => options.UseSqlite($"Data Source={file}")).AddScoped<Office>().AddAuthentication();
            all.AddSingleton(Substitute.For<IMail>());
            all.ConfigureHttpClientDefaults(static client => client.ConfigurePrimaryHttpMessageHandler(static () => new Accepting()));
        }));
        await using AsyncServiceScope scope = app.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ClubDb>().Database.ExecuteSqlRawAsync(Office.Schema);
        using HttpClient client = app.CreateClient();

        (await client.PostAsync("/start", content: null)).EnsureSuccessStatusCode();
        (await client.PutAsync("/done", content: null)).EnsureSuccessStatusCode();
        (await client.PostAsync("/reset?code=q7x2k9", content: null)).EnsureSuccessStatusCode();
        await scope.ServiceProvider.GetRequiredService<Office>().ReceiveAsync(1);
    }

    private sealed class Accepting : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage(HttpStatusCode.Accepted));
    }
}
