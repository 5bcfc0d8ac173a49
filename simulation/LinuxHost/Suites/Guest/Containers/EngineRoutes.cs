using System.Net;
using System.Text.Json.Nodes;
using static SimGraph.Hosting.Model.Images.EngineJson;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Answers the calls about the engine, images, networks and volumes.</summary>
internal sealed class EngineRoutes(EngineObjects objects, ContainerRoutes containers)
{
    // The release of Docker that has this version of the API.
    private const string Version = "27.5.1";

    public Task AnswerAsync(EngineCall call) => (call.Method, call.Path) switch
    {
        ("GET" or "HEAD", ["_ping"]) => call.AnswerAsync(HttpStatusCode.OK, "text/plain", [.. "OK"u8]),
        ("GET", ["version"]) => call.AnswerAsync(
            new JsonObject { ["Version"] = Version, ["ApiVersion"] = EngineCall.ApiVersion, ["Os"] = "linux", ["Arch"] = "amd64" }),
        ("GET", ["info"]) => call.AnswerAsync(new JsonObject
        {
            ["ServerVersion"] = Version,
            ["OperatingSystem"] = "SimGraph",
            ["OSType"] = "linux",
            ["Architecture"] = "x86_64",
            ["IndexServerAddress"] = "https://index.docker.io/v1/",
            ["Labels"] = new JsonArray(),
        }),
        ("GET", ["images", "json"]) => call.AnswerAsync(new JsonArray()),
        ("GET", ["images", .. var name, "json"]) => call.AnswerAsync(InspectImage(string.Join('/', name))),
        ("POST", ["images", "create"]) when call.Query("fromImage") is { } image =>
            call.AnswerAsync(new JsonObject { ["status"] = $"Status: Image is up to date for {image}" }),
        ("POST", ["build"]) => throw EngineException.NotSimulated(
            "it builds an image from a Dockerfile. Build the image beforehand, or leave the test out with --filter"),
        ("GET", ["networks"]) => call.AnswerAsync(EngineFilters.Apply(call, objects.Networks)),
        ("POST", ["networks", "create"]) => CreateNetworkAsync(call),
        ("GET", ["networks", var id]) => call.AnswerAsync(objects.NetworkOf(id)),
        ("DELETE", ["networks", var id]) => RemoveNetworkAsync(call, objects.NetworkOf(id)),
        ("POST", ["networks", var id, "connect"]) => ConnectAsync(call, id),
        ("GET", ["volumes"]) => call.AnswerAsync(
            new JsonObject { ["Volumes"] = EngineFilters.Apply(call, objects.Volumes), ["Warnings"] = new JsonArray() }),
        ("POST", ["volumes", "create"]) => CreateVolumeAsync(call),
        ("GET", ["volumes", var name]) => call.AnswerAsync(objects.VolumeOf(name)),
        ("DELETE", ["volumes", var name]) => RemoveAsync(call, objects.Volumes, objects.VolumeOf(name)),
        _ => containers.AnswerAsync(call),
    };

    // Every image counts as present, because a client may start a credential helper before a pull. The driver looks for the image when
    // its first container starts.
    private static JsonObject InspectImage(string image) =>
        new() { ["Id"] = $"sha256:{EngineObjects.IdOf(image)}", ["RepoTags"] = ArrayOf(image), ["Os"] = "linux" };

    private static Task RemoveAsync(EngineCall call, List<JsonObject> all, JsonObject removed)
    {
        all.Remove(removed);
        return call.AnswerAsync(HttpStatusCode.NoContent);
    }

    private static JsonObject Describe(EngineCall call, string name, string driver) => new()
    {
        ["Name"] = name,
        ["Driver"] = driver,
        ["Scope"] = "local",
        ["Labels"] = call.Json["Labels"].Members().DeepClone(),
        ["Options"] = call.Json["Options"].Members().DeepClone(),
    };

    private Task CreateNetworkAsync(EngineCall call)
    {
        string name = call.Json["Name"].Text() ?? throw EngineException.BadRequest("the network has no name"), id = objects.NextId();
        if (objects.Networks.Exists(network => network["Name"].Text() == name))
        {
            throw EngineException.Conflict($"network with name {name} already exists");
        }

        objects.Networks.Add(Describe(call, name, "bridge"));
        objects.Networks[^1]["Id"] = id;
        return call.AnswerAsync(new JsonObject { ["Id"] = id, ["Warning"] = string.Empty }, HttpStatusCode.Created);
    }

    private Task RemoveNetworkAsync(EngineCall call, JsonObject network)
    {
        string name = network["Name"].Text()!;
        return name == EngineObjects.DefaultNetwork || objects.Containers.Exists(one => one.IsRunning && one.Networks.ContainsKey(name))
            ? throw new EngineException(HttpStatusCode.Forbidden, $"network {name} is predefined, or has active endpoints")
            : RemoveAsync(call, objects.Networks, network);
    }

    private Task ConnectAsync(EngineCall call, string network)
    {
        string container = call.Json["Container"].Text() ?? throw EngineException.BadRequest("no container is given");
        objects.Connect(objects.ContainerOf(container), network, call.Json["EndpointConfig"]);
        return call.AnswerAsync(HttpStatusCode.OK);
    }

    private Task CreateVolumeAsync(EngineCall call)
    {
        string name = call.Json["Name"].Text() ?? objects.NextId();
        if (!objects.Volumes.Exists(volume => volume["Name"].Text() == name))
        {
            objects.Volumes.Add(Describe(call, name, "local"));
            objects.Volumes[^1]["Mountpoint"] = $"/var/lib/docker/volumes/{name}/_data";
        }

        return call.AnswerAsync(objects.VolumeOf(name), HttpStatusCode.Created);
    }
}
