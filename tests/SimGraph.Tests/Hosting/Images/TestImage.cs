using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace SimGraph.Tests.Hosting.Images;

/// <summary>Writes small images in each supported format.</summary>
/// <param name="Layers">See <see cref="Layer"/>.</param>
internal sealed record TestImage(params byte[][] Layers)
{
    public string Name { get; init; } = "shop:1";

    public Func<byte[], byte[]> Compress { get; init; } = Gzip;

    public string Architecture { get; init; } = "amd64";

    public string Settings { get; init; } = """{ "Cmd": ["serve"] }""";

    public string Digest => DigestOf(Configuration);

    private byte[] Configuration => Json(new
    {
        os = "linux",
        architecture = Architecture,
        config = JsonNode.Parse(Settings),
        rootfs = new { diff_ids = Layers.Select(DigestOf) },
    });

    /// <summary>Each entry is <c>FOLDER/</c>, <c>FILE</c>, <c>FILE TEXT</c>, <c>LINK -> TARGET</c> or <c>HARDLINK = TARGET</c>.</summary>
    public static byte[] Layer(string entries) => Tar(entries.Split(", ").Select(static entry => entry.Split(' ') switch
    {
        [var name, "->", var target] => new GnuTarEntry(TarEntryType.SymbolicLink, name) { LinkName = target },
        [var name, "=", var target] => new GnuTarEntry(TarEntryType.HardLink, name) { LinkName = target },
        [[.., '/']] => new GnuTarEntry(TarEntryType.Directory, entry),
        var words => FileEntry(words[0], Encoding.UTF8.GetBytes(string.Concat(words[1..]))),
    }));

    public static byte[] Tar(params IEnumerable<TarEntry> entries)
    {
        using var bytes = new MemoryStream();
        using (var writer = new TarWriter(bytes))
        {
            entries.ToList().ForEach(writer.WriteEntry);
        }

        return bytes.ToArray();
    }

    public static byte[] Gzip(byte[] content) => Write(content, static bytes => new GZipStream(bytes, CompressionLevel.Fastest));

    public static byte[] Zstd(byte[] content) => Write(content, static bytes => new ZstandardStream(bytes, CompressionLevel.Fastest));

    /// <summary>The format of Docker before version 25. Each layer is reached through a link, as repeated layers are.</summary>
    public byte[] Saved()
    {
        string config = $"{Digest.Split(':')[1]}.json";
        string[] links = [.. Layers.Select(static (_, index) => $"{index}/layer.tar")];
        return Tar(
        [
            .. Layers.Select(static (layer, index) => FileEntry($"{index}.tar", layer)),
            .. links.Select(static (link, index) => new GnuTarEntry(TarEntryType.SymbolicLink, link) { LinkName = $"../{index}.tar" }),
            FileEntry(config, Configuration),
            FileEntry("manifest.json", Json(new[] { new { Config = config, RepoTags = new[] { Name }, Layers = links } })),
        ]);
    }

    /// <summary>An OCI archive whose index also lists an attestation, another platform, and a platform that was not saved.</summary>
    public byte[] Oci(bool hasDockerManifest = false)
    {
        var files = new SortedDictionary<string, byte[]>(StringComparer.Ordinal) { ["oci-layout"] = Json(new { }) };
        string PathOf(byte[] blob) => $"blobs/{DigestOf(blob).Replace(':', '/')}";
        string Add(byte[] blob) => DigestOf(files[PathOf(blob)] = blob);
        object For(string os, string architecture, string digest) => new { digest, platform = new { os, architecture } };

        string own = Add(Json(
            new { config = new { digest = Add(Configuration) }, layers = Layers.Select(layer => new { digest = Add(Compress(layer)) }) }));
        object[] manifests =
        [
            For("unknown", "unknown", Add([1])), For("linux", "amd64", DigestOf([2])), For("linux", "arm64", Add([3])),
            For("linux", Architecture, own),
        ];
        var annotations = new JsonObject { ["org.opencontainers.image.ref.name"] = Name };
        files["index.json"] = Json(new { manifests = new[] { new { digest = Add(Json(new { manifests })), annotations } } });
        if (hasDockerManifest)
        {
            files["manifest.json"] =
                Json(new[] { new { Config = PathOf(Configuration), Layers = Layers.Select(Compress).Select(PathOf) } });
        }

        return Tar(files.Select(static file => FileEntry($"./{file.Key}", file.Value)));
    }

    private static GnuTarEntry FileEntry(string name, byte[] content) =>
        new(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content) };

    private static byte[] Json(object value) => JsonSerializer.SerializeToUtf8Bytes(value);

    private static string DigestOf(byte[] content) => $"sha256:{Convert.ToHexStringLower(SHA256.HashData(content))}";

    private static byte[] Write(byte[] content, Func<Stream, Stream> compress)
    {
        using var bytes = new MemoryStream();
        using (Stream compressor = compress(bytes))
        {
            compressor.Write(content);
        }

        return bytes.ToArray();
    }
}
