// A recording of a test also needs the images that other tests of its assembly had started. A replay downloads a missing image unless its
// service had pull_policy: never.

using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Model.Images;

/// <summary>The container image that is the root file system of a program.</summary>
/// <param name="Name">The name as the user has written it, such as <c>mariadb:11</c>.</param>
/// <param name="Digest">The digest of its configuration, which covers its layers and does not depend on their compression.</param>
internal sealed record ImageRoot(string Name, string Digest)
{
    /// <summary>The path of a program whose image has not been unpacked yet. Recordings have it, because they name no cache.</summary>
    public const string Unresolved = "/";

    /// <summary>The archive or layout in which it was found; null if it comes from a container tool.</summary>
    public string? Archive { get; init; }

    /// <summary>Whether its service has <c>pull_policy: never</c>, which also binds a replay.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ForbidsDownload { get; init; }

    /// <summary><c>USER</c> or <c>USER:GROUP</c>, as names or numbers; empty for root.</summary>
    public string User { get; init; } = string.Empty;

    /// <summary>The TCP ports that it exposes.</summary>
    public IReadOnlyList<int> Ports { get; init; } = [];
}
