// The patched runtime gives a run the timers, the thread pool and HttpClient. A host has further parts that need the real machine: the
// sockets and the heartbeat thread of Kestrel, the thread of the console logger, signals, and the key files of data protection.

using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using SimGraph.Runtime;
using SimGraph.Simulation.Interception;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Testing;

/// <summary>Puts a Generic Host or an ASP.NET Core application on a simulated machine.</summary>
public static class HostSimulation
{
    private const int WorkOfHost = 1500;

    /// <summary>
    /// Makes Kestrel listen on the simulated network, by default on port 80, and sends the log to the story of the run. Call it once for
    /// each host, inside the program of its machine.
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
        process.World.ExtraWork += WorkOfHost;
        ApplicationName.Correct(services, tests);
        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(new RequestTasks(process)));
        services.RemoveAll<IHostLifetime>().AddSingleton<IHostLifetime>(provider => new SimulatedLifetime(process, provider));
        services.AddSingleton(provider =>
            new KestrelAdapter(process, provider.GetService<IServer>(), provider.GetRequiredService<IConfiguration>()));
        services.RemoveAll<IConnectionListenerFactory>().RemoveAll<IMultiplexedConnectionListenerFactory>()
            .AddSingleton<IConnectionListenerFactory>(new KestrelTransport(platform.Network));
        var settings = new HostSettings(process.World.Trace.Secrets, configuration);
        services.AddLogging().Replace(ServiceDescriptor.Singleton<ILoggerFactory>(provider =>
        {
            // Every host creates this first, when its settings are complete.
            settings.Complete(provider.GetService<IConfiguration>());
            return new LoggerFactory(
                [new StoryLoggerProvider(platform.Logging), .. LoggersOfUser(services, provider)],
                provider.GetRequiredService<IOptionsMonitor<LoggerFilterOptions>>());
        }));
        services.PostConfigure<KeyManagementOptions>(static keys => keys.XmlRepository ??= new KeysInMemory());

        // A gRPC client opens sockets itself, unless its handler has a callback for that.
        return services.PostConfigureAll<HttpClientFactoryOptions>(options => options.HttpMessageHandlerBuilderActions.Add(built =>
        {
            if (built.PrimaryHandler is SocketsHttpHandler { ConnectCallback: null } handler)
            {
                handler.ConnectCallback = (context, token) => InterceptedHttp.ConnectAsync(process, context, token);
            }
        }));
    }

    // Those of .NET write to the real machine, and that of the console starts a thread as soon as it is created.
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
