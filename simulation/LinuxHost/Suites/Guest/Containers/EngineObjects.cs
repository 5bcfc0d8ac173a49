using System.Globalization;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Images;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>The containers, networks and volumes of a run.</summary>
/// <param name="host">The machine of the tests.</param>
internal sealed class EngineObjects(Machine host)
{
    public const string DefaultNetwork = "bridge";

    private const int ShortIdLength = 12;

    private int _ids;

    public Machine Host => host;

    public List<Container> Containers { get; } = [];

    public List<JsonObject> Networks { get; } = [new() { ["Name"] = DefaultNetwork, ["Id"] = IdOf(DefaultNetwork), ["Driver"] = "bridge" }];

    public List<JsonObject> Volumes { get; } = [];

    public static string IdOf(string name) => string.Concat(
        Enumerable.Range(0, 4)
            .Select(part => StableHash.Mix(StableHash.Of($"{part} {name}")).ToString("x16", CultureInfo.InvariantCulture)));

    public string NextId() => IdOf($"{++_ids}");

    public Container ContainerOf(string key) => Containers.Find(container => container.Name == key)
        ?? Containers.Find(container => container.Id.StartsWith(key, StringComparison.Ordinal))
        ?? throw EngineException.NoSuch("container", key);

    public JsonObject NetworkOf(string key) =>
        Networks.Find(network => network["Name"].Text() == key || network["Id"].Text() == key)
            ?? throw EngineException.NoSuch("network", key);

    public JsonObject VolumeOf(string name) =>
        Volumes.Find(volume => volume["Name"].Text() == name) ?? throw EngineException.NoSuch("volume", name);

    public Container AddContainer(string? name, JsonObject config)
    {
        string id = NextId();
        var container = new Container(id, name?.TrimStart('/') ?? id[..ShortIdLength], config, host);
        if (Containers.Find(other => other.Name == container.Name) is { } owner)
        {
            throw EngineException.Conflict(
                $"Conflict. The container name \"/{owner.Name}\" is already in use by container \"{owner.Id}\".");
        }

        string mode = container.HostConfig["NetworkMode"].Text() ?? "default";
        if (mode.Split(':')[0] is "host" or "none" or "container")
        {
            throw EngineException.NotSimulated($"it starts a container in the network mode '{mode}'. Publish its ports instead");
        }

        foreach ((string network, JsonNode? endpoint) in (config["NetworkingConfig"]?["EndpointsConfig"]).Members())
        {
            Connect(container, network, endpoint);
        }

        if (container.Networks.Count == 0)
        {
            Connect(container, mode == "default" ? DefaultNetwork : mode, endpoint: null);
        }

        Containers.Add(container);
        return container;
    }

    public void Connect(Container container, string network, JsonNode? endpoint) =>
        container.Networks[NetworkOf(network)["Name"].Text()!] = (endpoint?["Aliases"]).Texts();

    /// <summary>Returns the machines that a name stands for in a container. The default network has no names.</summary>
    public IEnumerable<Machine> MachinesNamed(Container client, string name) => name == "host.docker.internal" ? [host]
        : from other in Containers
          where other.Program is not null && NamesOf(other, client).Contains(name, StringComparer.OrdinalIgnoreCase)
          select other.Program!.Machine;

    private static IEnumerable<string?> NamesOf(Container other, Container client) => other.Networks
        .Where(network => other == client || (network.Key != DefaultNetwork && client.Networks.ContainsKey(network.Key)))
        .SelectMany(network => (string?[])[.. network.Value, other.Name, other.Id[..ShortIdLength], other.Config["Hostname"].Text()])
        .Append(other == client ? other.Replica!.Machine.Name : null);
}
