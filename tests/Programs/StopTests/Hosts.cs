using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace StopTests;

/// <summary>Each test waits for its mail, so only an earlier stop of the host meets the work.</summary>
public sealed class Hosts(Hosts.Factory factory) : IClassFixture<Hosts.Factory>
{
    [Fact]
    public Task Forgotten_work_of_a_request() => SendAsync(factory, "/forgotten");

    [Fact]
    public Task Work_that_the_lifetime_cancels() => SendAsync(factory, "/cancelled");

    [Fact]
    public Task Work_that_a_disposal_awaits() => SendAsync(factory, "/tracked");

    [Fact]
    public Task Loop_of_Main() => SendAsync(factory.WithWebHostBuilder(static host => host.UseSetting("polls", "yes")), "/tracked");

    private static async Task SendAsync(WebApplicationFactory<MailApi> api, string route)
    {
        using HttpClient client = api.CreateClient();
        await client.GetStringAsync(route);
        await Task.Delay(TimeSpan.FromSeconds(1));
        Assert.NotEqual("0", await client.GetStringAsync("/sent"));
    }

    public sealed class Factory : WebApplicationFactory<MailApi>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder) => builder.UseContentRoot(AppContext.BaseDirectory);
    }
}
