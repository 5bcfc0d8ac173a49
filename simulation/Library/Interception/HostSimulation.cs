using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using SimGraph.Runtime;
using SimGraph.Simulation.Interception.Hosts;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Testing;

/// <summary>Sends the log of a Generic Host or an ASP.NET Core application to the story of its run.</summary>
public static class HostSimulation
{
    /// <summary>
    /// Sends the log to the story of the run, with its levels and without the lines that only repeat a request. A host runs without this
    /// call too, and the story then shows what it prints. Call it once for each host, inside the program of its machine.
    /// </summary>
    /// <param name="builder">The builder, such as that of <c>WebApplication.CreateBuilder</c>.</param>
    /// <param name="platform">The platform that the program has received.</param>
    /// <exception cref="ArgumentException">The platform is not simulated.</exception>
    /// <exception cref="InvalidOperationException">The process does not run on the copy of .NET that the package patches.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void AddSimulation(this IHostApplicationBuilder builder, IPlatform platform)
    {
        ArgumentNullException.ThrowIfNull(builder);
        Add(builder.Services, platform, Assembly.GetCallingAssembly(), builder.Configuration);
    }

    /// <summary>Does the same for a builder that configures its services in a callback, such as <c>Host.CreateDefaultBuilder</c>.</summary>
    /// <param name="services">The services of the host.</param>
    /// <param name="platform">The platform that the program has received.</param>
    /// <exception cref="ArgumentException">The platform is not simulated.</exception>
    /// <exception cref="InvalidOperationException">The process does not run on the copy of .NET that the package patches.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static IServiceCollection AddSimulation(this IServiceCollection services, IPlatform platform) =>
        Add(services, platform, Assembly.GetCallingAssembly(), configuration: null);

    private static IServiceCollection Add(IServiceCollection services, IPlatform platform, Assembly tests, IConfiguration? configuration)
    {
        ArgumentNullException.ThrowIfNull(services);
        Incarnation process = ProcessOf(platform);
        ApplicationName.Check(services, tests);
        var growing = new StrongBox<IConfiguration?>(configuration);
        process.World.Trace.Secrets?.AddSettings(HostSettings.Follow(growing));
        return services.AddLogging().Replace(ServiceDescriptor.Singleton<ILoggerFactory>(provider =>
        {
            // Every host creates this first, when its settings are complete.
            growing.Value = null;
            process.World.Trace.Secrets?.AddSettings(configuration is null ? [] : HostSettings.DataOf(configuration));
            return new LoggerFactory(
                [new StoryLoggerProvider(platform.Logging), .. LoggersOfUser(services, provider)],
                provider.GetRequiredService<IOptionsMonitor<LoggerFilterOptions>>());
        }));
    }

    // Those of .NET would repeat the log on the console, or write it to the real computer.
    private static IEnumerable<ILoggerProvider> LoggersOfUser(IServiceCollection services, IServiceProvider provider) =>
        from service in services
        where service is { IsKeyedService: false } && service.ServiceType == typeof(ILoggerProvider)
        where service.ImplementationType is not { } type || !DotNetCode.Includes(type.Assembly)
        select (ILoggerProvider)(service.ImplementationInstance ?? service.ImplementationFactory?.Invoke(provider)
            ?? ActivatorUtilities.CreateInstance(provider, service.ImplementationType!));

    private static Incarnation ProcessOf(IPlatform platform)
    {
        ArgumentNullException.ThrowIfNull(platform);
        Incarnation process = (platform as SimulatedPlatform)?.Process
            ?? throw new ArgumentException("pass the platform that SimulationTest or StopTest gives to the program", nameof(platform));
        return process.World.Interceptor is not null ? process : throw new InvalidOperationException(
            $"this process does not run on the copy of .NET that {PatchedRuntime.Package} patches. Reference the package in the test "
            + "project, build it on this operating system, and look for the warning SIMGRAPH001");
    }
}
