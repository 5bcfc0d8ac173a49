using System.Formats.Tar;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Driver.Systems.Aspire;

namespace SimGraph.TestRunner.Aspire;

/// <summary>Calls the simulated container engine. A refusal is an <see cref="HttpRequestException"/>.</summary>
internal static class EngineClient
{
    /// <summary>Returns the identifier of the container. Named volumes are left out, because each run starts with empty ones.</summary>
    public static async Task<string> CreateAsync(AppResource resource, CancellationToken cancellation)
    {
        var ports = new JsonObject();
        foreach (IGrouping<int, AppResource.Endpoint> target in resource.Endpoints.GroupBy(static one => one.Port))
        {
            ports[$"{target.Key}/tcp"] = new JsonArray([.. target.Select(static one => BindingOf(one.HostPort))]);
        }

        IEnumerable<string> binds = from mount in resource.Mounts where mount.Source is not null select $"{mount.Source}:{mount.Target}";
        var config = new JsonObject
        {
            ["Image"] = resource.Image,
            ["Entrypoint"] = ArrayOf(resource.Command is { } command ? [command] : []),
            ["Cmd"] = ArrayOf(resource.Arguments),
            ["Env"] = ArrayOf(from variable in resource.Variables select $"{variable.Name}={variable.Value}"),
            ["HostConfig"] = new JsonObject { ["PortBindings"] = ports, ["Binds"] = ArrayOf(binds) },
        };
        string answer = await SendAsync(HttpMethod.Post, "create", Encoding.UTF8.GetBytes(config.ToJsonString()), cancellation);
        return (string)JsonNode.Parse(answer)!["Id"]!;
    }

    /// <summary>Returns when the server is ready.</summary>
    public static async Task StartAsync(string id, AppResource resource, CancellationToken cancellation)
    {
        if (Array.FindAll(resource.Mounts, static one => one is { Source: null, Text: not null }) is [_, ..] files)
        {
            await SendAsync(HttpMethod.Put, $"{id}/archive?path=/", ArchiveOf(files), cancellation);
        }

        await SendAsync(HttpMethod.Post, $"{id}/start", [], cancellation);
    }

    public static Task RemoveAsync(string id, CancellationToken cancellation) =>
        SendAsync(HttpMethod.Delete, $"{id}?force=true", [], cancellation);

    private static JsonObject BindingOf(int? port) => new() { ["HostPort"] = $"{port}" };

    private static JsonArray ArrayOf(IEnumerable<string> texts) => [.. texts.Select(static text => (JsonNode)text)];

    private static byte[] ArchiveOf(AppResource.Mount[] files)
    {
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(archive))
        {
            foreach (AppResource.Mount file in files)
            {
                using var content = new MemoryStream(Encoding.UTF8.GetBytes(file.Text!));
                var entry = new GnuTarEntry(TarEntryType.RegularFile, file.Target.TrimStart('/')) { DataStream = content };
                entry.Mode |= file.Mode;
                writer.WriteEntry(entry);
            }
        }

        return archive.ToArray();
    }

    private static async Task<string> SendAsync(HttpMethod method, string path, byte[] body, CancellationToken cancellation)
    {
        string engine = new Uri(Environment.GetEnvironmentVariable("DOCKER_HOST")!).Authority;
        using var handler = new SocketsHttpHandler { UseProxy = false };
        using var client = new HttpMessageInvoker(handler);
        using var request = new HttpRequestMessage(method, $"http://{engine}/containers/{path}") { Content = new ByteArrayContent(body) };
        using HttpResponseMessage response = await client.SendAsync(request, cancellation);
        string answer = await response.Content.ReadAsStringAsync(cancellation);
        return response.IsSuccessStatusCode ? answer : throw new HttpRequestException((string?)JsonNode.Parse(answer)!["message"]);
    }
}
