using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>What a service runs, and the settings that it takes from its image.</summary>
/// <param name="Program">Null if the service cannot be simulated.</param>
/// <param name="Refusal">The reason why there is no program, with its place.</param>
internal sealed record ServiceProgram(HostedProgram? Program, string? Refusal = null)
{
    /// <summary>The health check of the image.</summary>
    public ComposeNode? Health { get; init; }

    /// <summary>The paths at which the image declares volumes.</summary>
    public IReadOnlyList<string> Volumes { get; init; } = [];

    public string ImageFolder { get; init; } = ContainerImage.ProgramFolder;

    public string? WorkingFolder { get; init; }

    /// <summary>The official image for which an installed server stands in, if any.</summary>
    public string? Image { get; init; }

    /// <summary>The configuration of the real image in which the program runs, if any.</summary>
    public ImageSettings? Settings { get; init; }

    /// <summary>Whether the service is refused because its image is not available.</summary>
    public bool LacksImage { get; init; }

    public static ServiceProgram Refuse(ComposeNode service, ComposeNode place, string reason) =>
        new(null, $"{place.Line}: '{service.Key}' {reason}");
}
