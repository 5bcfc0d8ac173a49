namespace SimGraph.Hosting;

/// <summary>A condition for the first start of a service.</summary>
/// <param name="Service">The name of another service.</param>
/// <param name="Condition">The state that all its replicas must have reached.</param>
public sealed record ServiceDependency(string Service, ServiceCondition Condition = ServiceCondition.Started);
