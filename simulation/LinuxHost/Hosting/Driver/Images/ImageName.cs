using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>The parts of a name such as <c>docker.io/library/redis:7@sha256:…</c>.</summary>
/// <param name="Registry">The host.</param>
/// <param name="Repository">The path, without <c>library/</c>.</param>
/// <param name="Tag">The tag, or <c>latest</c>.</param>
/// <param name="Digest">Null if the name has none.</param>
internal sealed partial record ImageName(string Registry, string Repository, string Tag, string? Digest)
{
    /// <summary>The form that all container tools accept: some need the registry, or refuse a tag together with a digest.</summary>
    public required string Qualified { get; init; }

    [GeneratedRegex(
        """
        ^(?:(?<registry>localhost|[A-Za-z0-9][A-Za-z0-9-]*[.:][A-Za-z0-9.:-]+)/)?
        (?<path>(?:library/)?(?<repository>[a-z0-9][a-z0-9._/-]*))
        (?::(?<tag>\w[\w.-]*))? (?:@(?<digest>sha256:[0-9a-f]{64}))?\z
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Form { get; }

    /// <summary>Returns null if the text is not a valid name.</summary>
    public static ImageName? Parse(string text)
    {
        Match match = Form.Match(text);
        string? Part(string name) => match.Groups[name] is { Success: true } group ? group.Value : null;
        (string registry, string tag, string? digest) = (Part("registry") ?? "docker.io", Part("tag") ?? "latest", Part("digest"));
        return !match.Success ? null : new ImageName(registry, Part("repository")!, tag, digest)
        {
            Qualified = $"{registry}/{Part("path")}{(digest is null ? $":{tag}" : $"@{digest}")}",
        };
    }

    /// <summary>How well another image stands in for this one; null if it cannot.</summary>
    public (bool HasRepository, bool HasTag, int CommonPrefix, bool HasRegistry)? LikenessOf(ImageName? other)
    {
        if (other is null || (other.Repository != Repository && !MayMirror(other)))
        {
            return null;
        }

        return (other.Repository == Repository, other.Tag == Tag, Tag.AsSpan().CommonPrefixLength(other.Tag), other.Registry == Registry);
    }

    // A mirror keeps the name of a repository, and may put a path before it. On Docker Hub, a path names another publisher.
    private bool MayMirror(ImageName other) =>
        !Registry.EndsWith("docker.io", StringComparison.Ordinal) && Repository.EndsWith($"/{other.Repository}", StringComparison.Ordinal);
}
