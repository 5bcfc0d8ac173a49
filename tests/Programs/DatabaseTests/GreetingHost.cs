using System.IO.MemoryMappedFiles;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>A host whose routes read a mapped file.</summary>
public sealed class GreetingHost : IAsyncLifetime
{
    private WebApplication? _app;

    public Task InitializeAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting();
        _app = builder.Build();

        using var file = MemoryMappedFile.CreateFromFile(Path.GetTempFileName(), FileMode.Open, mapName: null, capacity: 16);
        MemoryMappedViewAccessor view = file.CreateViewAccessor();
        _app.Lifetime.ApplicationStopped.Register(view.Dispose);
        _app.MapGet("/hello", () => $"hello {view.ReadByte(0)}");
        _app.MapGet("/bye", async () =>
        {
            await Task.Yield();
            return $"bye {view.ReadByte(0)}";
        });
        return _app.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _app!.StopAsync();
        await _app.DisposeAsync();
    }

    public async Task<string> GetAsync(string path)
    {
        using HttpClient client = _app!.GetTestClient();
        return await client.GetStringAsync(new Uri(path, UriKind.Relative));
    }
}
