using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A host with a bus of MassTransit in memory, which is stopped during requests.</summary>
public sealed class MassTransitTests
{
    [Fact]
    public void A_bus_answers_requests_and_stops() => PackageTest.Stops(static _ => CreateHost(), new()
    {
        Call = static (host, token) => RequestAsync(host.Services, token),
        RunTime = TimeSpan.FromSeconds(2),
    });

    private static IHost CreateHost()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddMassTransit(static bus =>
        {
            // A test addresses no host but its own machines.
            bus.DisableUsageTelemetry();
            bus.AddConsumer<Doubler>();
            bus.UsingInMemory(static (context, transport) => transport.ConfigureEndpoints(context));
        });
        return builder.Build();
    }

    private static async Task RequestAsync(IServiceProvider services, CancellationToken token)
    {
        CancellationToken stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        int number = Random.Shared.Next(1000); // Unseeded: the run seeds it.
        try
        {
            Response<Doubled> response = await services.GetRequiredService<IBus>().Request<Number, Doubled>(new(number), token);
            Assert.Equal(2 * number, response.Message.Value);
        }
        catch (RequestException) when (stopping.IsCancellationRequested)
        {
            // StopTest allows the exceptions of the component's assembly, which here is that of the host.
            throw new OperationCanceledException(stopping);
        }
    }
}

/// <summary>A request.</summary>
public sealed record Number(int Value);

/// <summary>Its response.</summary>
public sealed record Doubled(int Value);

internal sealed class Doubler : IConsumer<Number>
{
    public async Task Consume(ConsumeContext<Number> context)
    {
        await Task.Delay(100, context.CancellationToken);
        await context.RespondAsync(new Doubled(2 * context.Message.Value));
    }
}
