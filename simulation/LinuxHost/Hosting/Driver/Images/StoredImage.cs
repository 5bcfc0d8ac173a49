namespace SimGraph.Hosting.Driver.Images;

/// <summary>An image in an archive or layout.</summary>
/// <param name="Archive">The full path.</param>
/// <param name="Names">Its names with their tags.</param>
/// <param name="Platform">Such as <c>linux/arm64</c>. Only an image for <see cref="OwnPlatform"/> needs the other properties.</param>
internal sealed record StoredImage(string Archive, IReadOnlyList<string> Names, string Platform)
{
    public const string OwnPlatform = "linux/amd64";

    /// <summary>The digest of its configuration file.</summary>
    public string Digest { get; init; } = string.Empty;

    /// <summary>The digests of the manifest and the indexes that lead to it.</summary>
    public IReadOnlyList<string> Manifests { get; init; } = [];

    /// <summary>The part of that file that <see cref="ImageSettings"/> reads.</summary>
    public string Configuration { get; init; } = string.Empty;

    /// <summary>The lowest comes first.</summary>
    public IReadOnlyList<StoredLayer> Layers { get; init; } = [];

    public bool CanRun => Platform == OwnPlatform;
}

/// <summary>A layer of a <see cref="StoredImage"/>.</summary>
/// <param name="File">Its path in the archive.</param>
/// <param name="FileDigest">The digest of that file; null if the archive has none.</param>
/// <param name="TarDigest">The digest after decompression.</param>
internal sealed record StoredLayer(string File, string? FileDigest, string TarDigest);
