using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

namespace SimGraph.TestRunner.Aspire;

/// <summary>Reports the progress of resources to Aspire, whose own code then handles waits, health checks and child resources.</summary>
internal sealed class ResourceEvents(Assembly aspire, IServiceProvider services)
{
    private const string Running = "Running";

    public Task PreparedAsync(CancellationToken cancellation)
    {
        // Its constructor subscribes to the reports.
        _ = ServiceOf("Orchestrator.ApplicationOrchestrator");
        return ReportAsync("ResourcesPrepared", default, cancellation);
    }

    public Task AllocatedAsync(AspireObject resource, CancellationToken cancellation) =>
        PublishAsync("ResourceEndpointsAllocatedEvent", resource, cancellation);

    /// <summary>Returns when the resources for which this one waits are ready.</summary>
    public async Task StartingAsync(AspireObject resource, CancellationToken cancellation)
    {
        await ReportAsync("ConnectionStringAvailable", resource, cancellation);
        await ReportAsync("ResourceStarting", resource, cancellation);
    }

    public Task RunningAsync(AspireObject resource, CancellationToken cancellation)
    {
        object? status = Activator.CreateInstance(TypeOf("Dcp.ResourceStatus"), Running, DateTime.UtcNow, null);
        object? state = Activator.CreateInstance(TypeOf("ApplicationModel.ResourceStateSnapshot"), Running, null);
        object? update = typeof(ResourceEvents).GetMethod(nameof(WithState))!
            .MakeGenericMethod(TypeOf("ApplicationModel.CustomResourceSnapshot")).Invoke(null, [state]);
        return ReportAsync("ResourceChanged", resource, cancellation, ("Status", status), ("UpdateSnapshot", update));
    }

    public Task FailedAsync(AspireObject resource, CancellationToken cancellation) =>
        ReportAsync("ResourceFailedToStart", resource, cancellation);

    public Task CreatedAsync(CancellationToken cancellation) => PublishAsync("AfterResourcesCreatedEvent", default, cancellation);

    public static Func<T, T> WithState<T>(object state) =>
        snapshot => (T)new AspireObject(snapshot).Call("<Clone>$").Set("State", state).Value!;

    private Task ReportAsync(string name, AspireObject resource, CancellationToken cancellation, params (string, object?)[] details)
    {
        string? instance = resource.Last("DcpInstancesAnnotation")["Instances"].Items.FirstOrDefault()["Name"].Text;
        (string, object?)[] values =
        [
            ("CancellationToken", cancellation), ("Resource", resource.Value), ("ResourceType", "Container"),
            ("DcpResourceName", instance ?? resource["Name"].Text), .. details,
        ];
        return SendAsync("Dcp.DcpExecutorEvents", $"Dcp.On{name}Context", values);
    }

    private Task PublishAsync(string name, AspireObject resource, CancellationToken cancellation)
    {
        object model = ServiceOf("ApplicationModel.DistributedApplicationModel");
        (string, object?)[] values = [("resource", resource.Value), ("services", services), ("model", model)];
        return SendAsync("Eventing.IDistributedApplicationEventing", $"ApplicationModel.{name}", values, cancellation);
    }

    // An older version has fewer kinds of messages.
    private Task SendAsync(string receiver, string message, (string Name, object?)[] values, params object[] further)
    {
        if (aspire.GetType($"Aspire.Hosting.{message}") is not { } type)
        {
            return Task.CompletedTask;
        }

        // A newer version has more details, such as the previous state. They keep their default values.
        IEnumerable<(string Name, object?)> defaults =
            type.GetConstructors()[0].GetParameters().Select(static one => (one.Name!, (object?)null));
        values = [.. values.UnionBy(defaults, static one => one.Name, StringComparer.OrdinalIgnoreCase)];
        object?[] arguments = [AspireObject.Create(type, values).Value, .. further];
        MethodInfo publish = TypeOf(receiver).GetMethods()
            .First(one => one.Name == "PublishAsync" && one.GetParameters().Length == arguments.Length);
        return (Task)publish.MakeGenericMethod(type).Invoke(ServiceOf(receiver), arguments)!;
    }

    private object ServiceOf(string type) => services.GetRequiredService(TypeOf(type));

    private Type TypeOf(string name) => aspire.GetType($"Aspire.Hosting.{name}", throwOnError: true)!;
}
