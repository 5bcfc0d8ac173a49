using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>A service that a test has taken from a provider.</summary>
internal sealed record ResolvedService(object Provider, Type Type, object Instance)
{
    /// <summary>Each process has its own copy of the interface.</summary>
    public static MethodInfo? ResolverOf(object? provider) =>
        Caller.Unsimulated(() => provider?.GetType().GetInterface("System.IServiceProvider")?.GetMethod("GetService"));

    public object? CreateScope() => ProgramObjects.Call(Find(HostHooks.CreateScope), HostHooks.CreateScope.Name);

    public object ResolveIn(object? scope) => Resolve(ProgramObjects.Call(scope, HostHooks.ScopeProvider.Name), Type)
        ?? throw new InvalidOperationException("A new scope does not have the service.");

    public CancellationToken FindHostStopping()
    {
        try
        {
            object? lifetime = Find(HostHooks.Stopping);
            return ProgramObjects.Call(lifetime, HostHooks.Stopping.Name) as CancellationToken? ?? default;
        }
        catch (Exception exception) when (exception is ObjectDisposedException or FileNotFoundException)
        {
            // The test has disposed the scope, or has no host.
            return default;
        }
    }

    private static object? Resolve(object? provider, Type? type) =>
        type is null ? null : ProgramObjects.Invoke(ResolverOf(provider), provider!, [type]);

    private object? Find(LibraryHook service)
    {
        ProcessAssemblies assemblies = Caller.Process!.Assemblies;
        var assembly = new AssemblyName { Name = service.Assembly };
        return Resolve(Provider, Caller.Unsimulated(() => assemblies.LoadFromAssemblyName(assembly).GetType(service.Type)));
    }
}
