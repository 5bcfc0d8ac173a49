namespace SimGraph.Hosting.Compose;

/// <summary>What a service runs.</summary>
/// <param name="Program">Null if the service cannot be simulated.</param>
/// <param name="Refusal">The reason why there is no program, with its place.</param>
/// <param name="Health">The health check of the image.</param>
internal sealed record ServiceProgram(HostedProgram? Program, string? Refusal = null, ComposeNode? Health = null)
{
    /// <summary>The working folder of the image.</summary>
    public string Folder { get; init; } = ContainerImage.ProgramFolder;
}
