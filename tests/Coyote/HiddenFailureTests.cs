using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Coyote;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>An exception that .NET keeps from the test still fails the schedule.</summary>
public sealed class HiddenFailureTests
{
    [Fact]
    public void A_timer_does_not_hide_an_assertion() => Assert.Contains(".NET has swallowed the exception", Failures.Of(static async _ =>
    {
        using var timer = new System.Timers.Timer(500) { AutoReset = false };
        timer.Elapsed += static (_, _) => Assert.Fail("lost");
        timer.Start();
        await Task.Delay(5000);
    }), StringComparison.Ordinal);

    [Fact]
    public void A_simulation_inside_a_schedule_is_refused() => Assert.Contains("cannot run inside a CoyoteTest", Failures.Of(static _ =>
    {
        SimulationTest.Run(static (_, _) => Task.CompletedTask);
        return Task.CompletedTask;
    }), StringComparison.Ordinal);

    [Theory]
    [InlineData(false, "Service.ExecuteAsync has failed")]
    [InlineData(true, "broken")] // The stop of a host throws the exception again.
    public void The_stop_of_a_service_does_not_hide_its_failure(bool hasHost, string expected) =>
        Assert.Contains(expected, Failures.Of(_ => RunAsync(hasHost, fails: true)), StringComparison.Ordinal);

    [Fact]
    public void A_service_that_is_stopped_has_not_failed() => CoyoteTest.Run(static _ => RunAsync(true, fails: false), Failures.Few);

    private static async Task RunAsync(bool hasHost, bool fails)
    {
        using var service = new Service(fails);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddHostedService(_ => service);
        using IHost? host = hasHost ? builder.Build() : null;
        await (host?.StartAsync() ?? service.StartAsync(default));
        await Task.Delay(5000);
        await (host?.StopAsync() ?? service.StopAsync(default));
    }

    private sealed class Service(bool fails) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(fails ? 500 : Timeout.Infinite, stoppingToken);
            throw new InvalidOperationException("broken");
        }
    }
}
