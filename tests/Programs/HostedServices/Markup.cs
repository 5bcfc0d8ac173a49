using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace SimGraph.HostedServices;

/// <summary>Programs that put markup into everything that the page of a run shows, for the browser tests in tests/Viewer.</summary>
internal static class Markup
{
    private const string Secret = "s3cr3t-value";

    public static async Task ServeAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://0.0.0.0:80");
        await using WebApplication app = builder.Build();
        app.Run(static context => context.Response.WriteAsync(In("answer")));
        await app.RunAsync();
    }

    /// <summary>Fails if an answer is lost.</summary>
    public static async Task CallAsync(string url)
    {
        using var source = new ActivitySource("Markup");
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        http.DefaultRequestHeaders.Add("Authorization", $"Bearer {Secret}");
        for (int order = 0; order < 20; order++)
        {
            using Activity? span = source.StartActivity(In("span"));
            using var body = new StringContent(In("request"));
            try
            {
                using HttpResponseMessage answer = await http.PostAsync(new Uri($"{url}/order/{order}"), body);
            }
            catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
            {
                Console.WriteLine($"{In("log")} \u001b[31m \u202e Password={Secret}");
                Fail();
            }
        }
    }

    private static string In(string place) => $"</script></pre><!--<img src=x onerror=alert(1)><b>{place}</b>";

#line 1 "<img src=x onerror=alert(1)><b>stack<b>.cs"
    private static void Fail() => throw new InvalidOperationException(In("exception"));
#line default
}
