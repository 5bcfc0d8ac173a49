using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

/// <summary>Reads the clocks that an application has registered. A test may have frozen one, so that nothing expires.</summary>
internal sealed class ClockServices(IServiceCollection registered)
{
    public ClockServiceTime[] Read(IServiceProvider services)
    {
        using IServiceScope scope = services.CreateScope();
        return
        [
            .. from type in registered.Select(static one => one.ServiceType).Distinct()
               where type is { IsAbstract: true, ContainsGenericParameters: false }
               let times = type.GetMethods().Where(TellsTime).Select(method => Read(scope.ServiceProvider, type, method)).ToArray()
               where times.Any(static time => time is not null)
               select new ClockServiceTime(type.Name, string.Concat(times)),
        ];
    }

    private static bool TellsTime(MethodInfo method) =>
        (method.Name.Contains("Now", StringComparison.Ordinal) || method.Name.Contains("Current", StringComparison.Ordinal))
        && method.ReturnType.Name is nameof(DateTime) or nameof(DateTimeOffset) or "Instant" && method.GetParameters() is [];

    private static string? Read(IServiceProvider services, Type type, MethodInfo method)
    {
        try
        {
            return services.GetService(type) is { } clock ? method.Invoke(clock, null)?.ToString() : null;
        }
#pragma warning disable CA1031 // A service may need a request, and a mock may refuse the call.
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }
}
