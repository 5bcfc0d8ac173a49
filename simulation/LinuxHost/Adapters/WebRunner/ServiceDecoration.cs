using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.WebRunner;

/// <summary>Wraps the services that an application has registered.</summary>
internal static class ServiceDecoration
{
    public static void Decorate<T>(this IServiceCollection services, Func<T, IServiceProvider, T> wrap)
        where T : class
    {
        if (services.LastOrDefault(static one => one.ServiceType == typeof(T) && !one.IsKeyedService) is { } old)
        {
            services[services.IndexOf(old)] = new(typeof(T), provider => wrap((T)Create(old, provider), provider), old.Lifetime);
        }
    }

    private static object Create(ServiceDescriptor service, IServiceProvider provider) =>
        service.ImplementationInstance ?? service.ImplementationFactory?.Invoke(provider)
        ?? ActivatorUtilities.CreateInstance(provider, service.ImplementationType!);
}
