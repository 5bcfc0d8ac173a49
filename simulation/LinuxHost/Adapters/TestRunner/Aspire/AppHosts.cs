using System.Diagnostics;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

namespace SimGraph.TestRunner.Aspire;

/// <summary>Gives each AppHost that the tests build a <see cref="ResourceRunner"/> in place of Aspire's child process.</summary>
internal sealed class AppHosts(Session session) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private const string Library = "Aspire.Hosting";

    // Below the ports that the container engine assigns.
    private int _lastPort = 28_000;

    /// <summary>The subscriptions end with the process.</summary>
    public static void Watch(Session session) => DiagnosticListener.AllListeners.Subscribe(new AppHosts(session));

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == Library)
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Key == "DistributedApplicationBuilding")
        {
            ReplaceServices((IServiceCollection)new AspireObject(value.Value)["Services"].Value!);
        }
        else if (value is { Key: "DistributedApplicationBuilt", Value: IHost application })
        {
            application.Services.GetService<ResourceRunner>()?.Attach(new AspireObject(application));
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    // Aspire's other background services talk to its dashboard, its command line tool, its child process or NuGet.
    private static bool IsNeedless(ServiceDescriptor service, Assembly aspire) => service.ServiceType == typeof(IHostedService)
        && (service.ImplementationType ?? service.ImplementationFactory?.Method.ReturnType) is { } type
        && type.Assembly == aspire && type.Name != "ResourceHealthCheckService";

    private void ReplaceServices(IServiceCollection services)
    {
        // An AppHost that only publishes has no executor.
        if (services.FirstOrDefault(static one => one.ServiceType.Name == "IDcpExecutor")?.ServiceType is not { } executor)
        {
            return;
        }

        foreach (ServiceDescriptor service in services.Where(one => IsNeedless(one, executor.Assembly)).ToArray())
        {
            services.Remove(service);
        }

        services.AddSingleton(executor, _ => MissingExecutor.Create(executor, session));
        services.AddSingleton(provider => new ResourceRunner(new ResourceEvents(executor.Assembly, provider), () => ++_lastPort, session));
        services.AddHostedService(static provider => provider.GetRequiredService<ResourceRunner>());

        Type notifications = executor.Assembly.GetType($"{Library}.ApplicationModel.ResourceNotificationService", throwOnError: true)!;
        services.AddSingleton(typeof(ILogger<>).MakeGenericType(notifications), typeof(ResourceWaits<>).MakeGenericType(notifications));
    }
}
