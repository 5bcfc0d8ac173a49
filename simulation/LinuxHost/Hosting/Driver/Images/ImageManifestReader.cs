using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;
using static SimGraph.Hosting.Model.Images.EngineJson;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Lists the images of an archive, and verifies the documents that describe them.</summary>
internal sealed partial class ImageManifestReader(ImageArchive archive, CancellationToken cancellation)
{
    public const string OciIndex = "index.json", DockerManifest = "manifest.json";

    // Attestations have this platform.
    private const string NoPlatform = "unknown/unknown";

    private readonly List<StoredImage> _images = [];
    private int _documents;

    [GeneratedRegex(@"\.(tar|tgz|tar\.gz)\z")]
    public static partial Regex Extension { get; }

    [GeneratedRegex("[0-9a-f]{64}")]
    private static partial Regex Digits { get; }

    // An image without a name is named after its archive.
    private string OwnName => Extension.Replace(Path.GetFileName(archive.Location), string.Empty);

    /// <summary>Since version 25, Docker writes both formats into one archive, so an image may be listed twice.</summary>
    public StoredImage[] Read()
    {
        if (!archive.Contains(DockerManifest) && !archive.Contains(OciIndex))
        {
            throw archive.LacksEndMarker ? new EndOfStreamException()
                : new UsageException($"{ImageArchive.WrongFormat}: it has no {OciIndex} and no {DockerManifest}");
        }

        if (archive.Contains(DockerManifest))
        {
            foreach (JsonNode saved in Load(DockerManifest, digest: null).Json.Items())
            {
                string file = saved["Config"].Text() ?? throw new InvalidDataException($"{DockerManifest} names no configuration");
                string? digest = Digits.Match(file) is { Success: true } digits ? DigestStream.Prefix + digits.Value : null;
                var image = new StoredImage(archive.Location, saved["RepoTags"].Texts() is [_, ..] tags ? tags : [OwnName], NoPlatform);
                Add(image, Load(file, digest), [.. saved["Layers"].Texts().Select(static layer => (layer, (string?)null))]);
            }
        }

        if (archive.Contains(OciIndex))
        {
            foreach (JsonNode descriptor in ManifestsOf(Load(OciIndex, digest: null).Json))
            {
                Visit(descriptor, new StoredImage(archive.Location, NamesOf(descriptor["annotations"]), NoPlatform));
            }
        }

        return [.. _images.Where(static image => image.Platform != NoPlatform)];
    }

    // The lowest variant of an architecture runs on every processor.
    private static IEnumerable<JsonNode> ManifestsOf(JsonNode index) =>
        index["manifests"].Items().OrderBy(static one => (one["platform"]?["variant"]).Text(), StringComparer.Ordinal);

    private static string PlatformOf(JsonNode node) => $"{node["os"].Text() ?? "unknown"}/{node["architecture"].Text() ?? "unknown"}";

    private static string BlobOf(JsonNode descriptor) => $"blobs/sha256/{DigestStream.DigitsOf(descriptor["digest"].Text())}";

    // A single word is usually a tag, but some layouts use it for the repository.
    private string[] NamesOf(JsonNode? annotations) =>
        (annotations?["io.containerd.image.name"] ?? annotations?["org.opencontainers.image.ref.name"]).Text() switch
        {
            null => [OwnName],
            var name when name.AsSpan().ContainsAny(':', '/') => [name],
            var word => [$"{OwnName}:{word}", word],
        };

    private void Visit(JsonNode descriptor, StoredImage image)
    {
        image = image with { Manifests = [.. image.Manifests, descriptor["digest"].Text()!] };
        if (descriptor["platform"] is { } platform && PlatformOf(platform) != StoredImage.OwnPlatform)
        {
            _images.Add(image with { Platform = PlatformOf(platform) });
            return;
        }

        // An index lists all platforms, also those that were not saved.
        JsonNode manifest = Load(descriptor).Json;
        foreach (JsonNode inner in ManifestsOf(manifest).Where(inner => archive.Contains(BlobOf(inner))))
        {
            Visit(inner, image);
        }

        if (manifest["config"] is { } config && config["mediaType"].Text()?.Contains(".image.", StringComparison.Ordinal) != false)
        {
            Add(image, Load(config), [.. manifest["layers"].Items().Select(static layer => (BlobOf(layer), layer["digest"].Text()))]);
        }
    }

    private void Add(StoredImage image, Document config, (string File, string? Digest)[] layers)
    {
        image = image with { Platform = PlatformOf(config.Json), Digest = config.Digest };
        string[] digests = (config.Json["rootfs"]?["diff_ids"]).Texts();
        if (image.CanRun && digests.Length != layers.Length)
        {
            throw new InvalidDataException($"its manifest has {layers.Length} layers, but its configuration has {digests.Length}");
        }

        // Malformed settings are reported here, where the message names the archive.
        string settings = config.Json["config"].Members().ToJsonString();
        _ = new ImageSettings(config.Digest, settings);
        _images.Add(image with
        {
            Configuration = settings,
            Layers = [.. layers.Zip(digests, static (layer, digest) => new StoredLayer(layer.File, layer.Digest, digest))],
        });
    }

    private Document Load(JsonNode descriptor) => Load(BlobOf(descriptor), descriptor["digest"].Text());

    private Document Load(string file, string? digest)
    {
        Stream stream = archive.Open(file);
        if (stream.Length > ImageLimits.DocumentBytes || ++_documents > ImageLimits.Documents || _images.Count > ImageLimits.Documents)
        {
            throw new UsageException(
                $"has more than {ImageLimits.Documents} manifests, or one that is larger than {ImageLimits.DocumentBytes >> 20} MiB");
        }

        byte[] bytes = new byte[stream.Length];
        using var content = new DigestStream(stream, cancellation);
        content.ReadExactly(bytes);
        digest = content.Verify(file, digest);
        return new Document(
            JsonNode.Parse(Encoding.UTF8.GetString(bytes)) ?? throw new InvalidDataException($"{Spelling.Quote(file)} is null"), digest);
    }

    private sealed record Document(JsonNode Json, string Digest);
}
