// A name such as mirror.example/hub/postgres is taken for a mirror of postgres, and gets its preset. bitnami/redis and other names on
// Docker Hub get none.

using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>What the name of an image asks of an installed server.</summary>
/// <param name="Preset">The kind of server.</param>
/// <param name="Repository">The repository on Docker Hub, such as <c>postgres</c> or <c>pgvector/pgvector</c>.</param>
/// <param name="Tag">May be empty.</param>
/// <param name="MayBeMirror">Whether it is in another registry, which may or may not mirror that repository.</param>
internal sealed partial record PresetImage(Preset Preset, string Repository, string Tag, bool MayBeMirror)
{
    /// <summary>The server's version, such as <c>7.4</c> in <c>7.4-alpine</c> or <c>16</c> in <c>0.8.0-pg16</c>; may be empty.</summary>
    public string Version => VersionInTag.Match(Tag).Groups["version"].Value;

    /// <summary>The leading numbers of <see cref="Version"/> that decide the features.</summary>
    public string FeatureVersion => string.Join('.', Version.Split('.').Take(Preset.FeatureNumbers));

    /// <summary>Returns null if no preset stands in for the image.</summary>
    public static PresetImage? Parse(string? image)
    {
        Match name = Name.Match(image ?? string.Empty);
        string path = name.Groups["path"].Value;
        bool mayBeMirror = name.Groups["mirror"].Success;
        foreach (Preset preset in Preset.All)
        {
            if (preset.Images.FirstOrDefault(IsNamed) is { } repository)
            {
                return new PresetImage(preset, repository, name.Groups["tag"].Value, mayBeMirror);
            }
        }

        return null;

        // A mirror may put any path before the repository. On Docker Hub, a path names another publisher.
        bool IsNamed(string repository) => path == repository || (mayBeMirror && path.EndsWith($"/{repository}", StringComparison.Ordinal));
    }

    [GeneratedRegex(
        """
        ^(?: (?:.*/)?library/(?!.*/) | (?:[\w-]+\.)?docker\.io/ | (?<mirror>localhost|[^/]*[.:][^/]*)/ )?
        (?<path>[^:@]+) (?::(?<tag>[\w.-]*))? (?:@\S+)?$
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Name { get; }

    [GeneratedRegex(@"^(?:.*\bpg)?(?<version>[0-9][0-9.]*)")]
    private static partial Regex VersionInTag { get; }
}
