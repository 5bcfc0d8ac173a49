using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Reads the keys <c>volumes</c>, <c>tmpfs</c>, <c>secrets</c> and <c>configs</c> of services.</summary>
/// <param name="input">Receives notes.</param>
/// <param name="project">The merged files.</param>
internal sealed class VolumeReader(ComposeInput input, ComposeNode project)
{
    private readonly Dictionary<string, string> _firstUsers = new(StringComparer.Ordinal);

    public ServiceVolume[] Read(ComposeNode service, IEnumerable<string> ofImage)
    {
        IEnumerable<ServiceVolume?> volumes =
        [
            .. (service["volumes"]?.AsMapping() ?? []).Select(mount => OfVolume(service, mount)),
            .. (service["tmpfs"]?.AsList() ?? []).Select(static item =>
                new ServiceVolume((item.Line with { Folder = "/" }).FullPathOf(item.AsText().Split(':')[0]))),
            .. (service["secrets"]?.AsMapping() ?? []).Select(mount => OfFile("secrets", mount)),
            .. (service["configs"]?.AsMapping() ?? []).Select(mount => OfFile("configs", mount)),
            .. ofImage.Select(static target => new ServiceVolume(target)),
        ];
        return [.. volumes.OfType<ServiceVolume>().DistinctBy(static volume => volume.Target)];
    }

    private ServiceVolume OfVolume(ComposeNode service, ComposeNode mount)
    {
        string type = mount["type"]?.AsOneOf(["bind", "volume", "tmpfs", "npipe", "cluster", "image"]) ?? "volume";
        string? path = type == "bind" ? (mount["source"] ?? throw mount.Error("this bind mount has no source")).AsPath() : null;
        bool isReadOnly = mount["read_only"]?.AsBoolean() ?? false;
        if (type == "volume" && mount["source"] is { Text: not "" } name)
        {
            _ = Definition("volumes", name);
            _firstUsers.TryAdd(name.AsText(), service.Key);
            if (_firstUsers[name.AsText()] != service.Key || ServiceSelection.ReplicasOf(service) > 1)
            {
                input.Note(mount.Line, $"the volume '{name.Text}' is not shared: each machine has its own copy");
            }
        }

        // Docker creates a missing source as an empty folder.
        return new ServiceVolume(mount.Key, Path.Exists(path) ? path : null) { IsReadOnly = isReadOnly };
    }

    private ServiceVolume? OfFile(string kind, ComposeNode mount)
    {
        ComposeNode source = mount["source"] ?? throw mount.Error($"this item of '{kind}' has no source");
        if (Definition(kind, source)["file"]?.AsPath() is { } path && Path.Exists(path))
        {
            return new ServiceVolume(mount.Key, path) { IsReadOnly = true };
        }

        input.Note(mount.Line, $"{mount.Key} is missing in the simulator, because '{source.Text}' is not an existing file");
        return null;
    }

    private ComposeNode Definition(string kind, ComposeNode name)
    {
        ComposeNode[] defined = [.. project[kind]?.AsMapping() ?? []];
        input.Charge(defined.Length, name.Line);
        string key = name.AsText();
        return Array.Find(defined, other => other.Key == key) ?? throw name.Error(
            $"the top-level '{kind}' has no {Spelling.Quote(key)}{Spelling.Suggest(key, [.. defined.Select(static other => other.Key)])}");
    }
}
