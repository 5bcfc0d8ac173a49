using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>An extension that an image adds to <c>postgres</c>.</summary>
/// <param name="Name">Its name in SQL.</param>
/// <param name="Package">Its package in conda-forge and Fedora.</param>
/// <param name="AptSuffix">Follows the server's package in the name of its Debian package.</param>
/// <param name="Images">The repositories that have it.</param>
internal sealed partial record ImageExtension(string Name, string Package, string AptSuffix, string[] Images)
{
    private const string PostgisScript = """
        docker_process_sql -c 'create database template_postgis is_template true'
        for database in template_postgis "$POSTGRES_DB"; do
            for extension in postgis postgis_topology fuzzystrmatch postgis_tiger_geocoder; do
                docker_process_sql -d "$database" -c "create extension if not exists $extension"
            done
        done
        """;

    public static IReadOnlyList<ImageExtension> All { get; } =
    [
        new("vector", "pgvector", "pgvector", ["pgvector/pgvector", "ankane/pgvector"]),
        new("postgis", "postgis", "postgis-3", ["postgis/postgis"]) { InitScript = ("10_postgis.sh", PostgisScript) },
    ];

    /// <summary>Stands in for the file that the image has among the init scripts.</summary>
    public (string File, string Text)? InitScript { get; private init; }

    public static ImageExtension? Of(string? image) =>
        PresetImage.Parse(image) is { } named ? All.FirstOrDefault(extension => extension.Images.Contains(named.Repository)) : null;

    /// <summary>Returns null if the server lacks the extension.</summary>
    public string? VersionIn(InstalledServer server)
    {
        // The layouts of conda, of a build from source, of Fedora and of Debian.
        string[] folders = ["../share", "../share/postgresql", "../share/pgsql", $"../../../../share/postgresql/{server.Version.Major}"];
        string? file = folders.Select(folder => Path.Join(server.Folder, folder, $"extension/{Name}.control")).FirstOrDefault(File.Exists);
        return file is null ? null : DefaultVersion.Match(File.ReadAllText(file)).Groups[1].Value;
    }

    /// <summary>Returns null if a part of the tag names the installed version, as in <c>0.8.1-pg18</c> or <c>18-3.6</c>.</summary>
    public ServerDifference? DifferenceOf(InstalledServer server, string image)
    {
        string? version = VersionIn(server);
        string[] parts = PresetImage.Parse(image)!.Tag.TrimStart('v').Split('-');
        if (parts.Any(part => $"{version}.".StartsWith($"{part}.", StringComparison.Ordinal)))
        {
            return null;
        }

        string remedy = $"name that version in the tag, or {ServerDifference.UseImage}";
        return new($"{Package} {version} stands in for that of {image}", remedy, server.Preset.UnknownFeature);
    }

    [GeneratedRegex(@"^\s*default_version\s*=\s*'([^']*)'", RegexOptions.Multiline)]
    private static partial Regex DefaultVersion { get; }
}
