using System.Reflection;
using SimGraph.Hosting.Guest.Processes;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>A service that a test has taken from a provider.</summary>
internal sealed record ResolvedService(object Provider, Type Type, object Instance)
{
    private const string Injection = "Microsoft.Extensions.DependencyInjection";
    private const string Hosting = "Microsoft.Extensions.Hosting";

    /// <summary>Each process has its own copy of the interface.</summary>
    public static MethodInfo? ResolverOf(object? provider) =>
        Caller.Unsimulated(() => provider?.GetType().GetInterface("System.IServiceProvider")?.GetMethod("GetService"));

    public object? CreateScope() => ProgramObjects.Call(Find(Injection, "IServiceScopeFactory"), "CreateScope");

    public object ResolveIn(object? scope) => Resolve(ProgramObjects.Call(scope, "get_ServiceProvider"), Type)
        ?? throw new InvalidOperationException("A new scope does not have the service.");

    public CancellationToken FindHostStopping()
    {
        try
        {
            object? lifetime = Find(Hosting, "IHostApplicationLifetime");
            return ProgramObjects.Call(lifetime, "get_ApplicationStopping") as CancellationToken? ?? default;
        }
        catch (Exception exception) when (exception is ObjectDisposedException or FileNotFoundException)
        {
            // The test has disposed the scope, or has no host.
            return default;
        }
    }

    private static object? Resolve(object? provider, Type? type) =>
        type is null ? null : ProgramObjects.Invoke(ResolverOf(provider), provider!, [type]);

    private object? Find(string space, string name)
    {
        ProcessAssemblies assemblies = Caller.Process!.Assemblies;
        var assembly = new AssemblyName { Name = $"{space}.Abstractions" };
        return Resolve(Provider, Caller.Unsimulated(() => assemblies.LoadFromAssemblyName(assembly).GetType($"{space}.{name}")));
    }
}
