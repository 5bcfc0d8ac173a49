namespace SimGraph.Hosting.Model.Description;

/// <summary>A <see cref="HostedSystem"/> cannot be run.</summary>
/// <param name="message">The problem.</param>
/// <param name="service">The service whose description has the problem; null if the system's own settings have it.</param>
/// <param name="member">The name of the property of the service or the system that has the problem.</param>
internal sealed class InvalidSystemException(string message, string? service, string member) : UsageException(message)
{
    public string? Service => service;

    public string Member => member;

    /// <summary>The step of a script that has the problem, if any.</summary>
    public HostedStep? Step { get; init; }
}
