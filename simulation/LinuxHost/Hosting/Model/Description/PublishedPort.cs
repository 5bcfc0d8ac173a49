namespace SimGraph.Hosting.Model.Description;

/// <summary>A TCP port of the workload's <c>localhost</c> that leads to a service.</summary>
/// <param name="Port">The port to which the workload connects.</param>
/// <param name="Target">The port on which the service listens.</param>
internal sealed record PublishedPort(int Port, int Target);
