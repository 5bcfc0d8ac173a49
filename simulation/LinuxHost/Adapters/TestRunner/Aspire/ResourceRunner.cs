using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Aspire.Inspection;
using SimGraph.Hosting.Driver.Systems.Compose.Images;

namespace SimGraph.TestRunner.Aspire;

/// <summary>Runs the containers of one AppHost in the simulated container engine.</summary>
/// <param name="events">Informs Aspire.</param>
/// <param name="takePort">Returns a free port of <c>localhost</c>.</param>
/// <param name="session">Receives what cannot run.</param>
internal sealed class ResourceRunner(ResourceEvents events, Func<int> takePort, Session session) : IHostedService
{
    private readonly Stack<string> _containers = [];
    private AspireObject _application;

    /// <summary>With the same passwords, all runs share the cached data folders.</summary>
    public void Attach(AspireObject application)
    {
        _application = application;
        var values = new ModelValues(application);
        Array.ForEach(values.Resources, values.SetPasswords);
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var values = new ModelValues(_application);
        AspireObject[] programs = Array.FindAll(values.Resources, IsProgram);
        AppResource[] described =
            Array.ConvertAll(programs, one => ModelReader.Describe(one) with { Endpoints = values.Publish(one, takePort) });
        await events.PreparedAsync(cancellationToken);
        foreach (AspireObject program in programs)
        {
            await events.AllocatedAsync(program, cancellationToken);
        }

        await Task.WhenAll(programs.Zip(described, (program, resource) => StartAsync(program, resource, cancellationToken)));
        await events.CreatedAsync(cancellationToken);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        while (_containers.TryPop(out string? id))
        {
            await EngineClient.RemoveAsync(id, cancellationToken);
        }
    }

    public void OnWaiting(string resource) => session.Awaits(resource);

    private static bool IsProgram(AspireObject resource) =>
        resource.All("ContainerImageAnnotation") is not [] || resource.Is("ProjectResource") || resource.Is("ExecutableResource");

    // A resource that fails matters only to the tests that use it.
    private async Task StartAsync(AspireObject program, AppResource resource, CancellationToken cancellation)
    {
        if (resource.StartsExplicitly || SideCars.Contains(resource.Image))
        {
            return;
        }

        if (resource.Image is null || program.All("DockerfileBuildAnnotation") is not [])
        {
            Omit(resource, $"it uses the Aspire resource '{resource.Name}', but inside a test only resources with an image run. "
                + "Host the application with WebApplicationFactory, or pass the AppHost to `simgraph host`");
            await events.FailedAsync(program, cancellation);
            return;
        }

        try
        {
            // The start of the AppHost waits for whatever its containers wait for.
            Array.ForEach(program.All("WaitAnnotation"), wait => OnWaiting(wait["Resource"]["Name"].Text!));
            await events.StartingAsync(program, cancellation);
            await StartContainerAsync(new ModelReader(_application).Evaluate(program, resource), cancellation);
            await events.RunningAsync(program, cancellation);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            Omit(resource, $"its Aspire resource '{resource.Name}' cannot start: {failure.GetBaseException().Message.TrimEnd('.')}");
            await events.FailedAsync(program, cancellation);
        }
    }

    private void Omit(AppResource resource, string reason)
    {
        session.Omits(resource.Name, reason, resource.Endpoints.Select(static one => one.HostPort).OfType<int>());
        IEnumerable<AspireObject> parts = new ModelValues(_application).Resources.Where(static one => !IsProgram(one));
        foreach (AspireObject child in parts.Where(one => one["Parent"]["Name"].Text == resource.Name))
        {
            Omit(new AppResource(child["Name"].Text!), reason);
        }
    }

    private async Task StartContainerAsync(AppResource resource, CancellationToken cancellation)
    {
        if ((resource.Error ?? Array.Find(resource.Variables, static one => one.Error is not null)?.Error) is { } error)
        {
            throw new InvalidOperationException(error);
        }

        string id = await EngineClient.CreateAsync(resource, cancellation);
        _containers.Push(id);
        await EngineClient.StartAsync(id, resource, cancellation);
    }
}
