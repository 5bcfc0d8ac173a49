using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Guest.Containers;

/// <summary>The images that the engine has.</summary>
internal static class ContainerImages
{
    /// <summary>Ryuk removes the containers of a test process that has ended. The engine takes its place.</summary>
    public static bool IsReaper(string image) => image.Contains("testcontainers/ryuk", StringComparison.Ordinal);

    public static bool Contains(string image) => IsReaper(image) || Preset.Of(WithoutRegistry(image)) is not null;

    /// <summary>A team's own registry mirrors the official images under their names.</summary>
    public static string WithoutRegistry(string image) =>
        image.Split('/', 2) is [var host, var name] && host.AsSpan().ContainsAny('.', ':') ? name : image;

    public static string Require(string image) => Contains(image) ? image : throw Refuse($"it starts a container of the image {image}");

    public static EngineException Refuse(string action) => EngineException.NotSimulated(
        $"{action}, but only the images {string.Join(", ", Preset.All.Select(static preset => preset.Repository))} can run. "
        + "Use one of them, or leave the test out with --filter");
}
