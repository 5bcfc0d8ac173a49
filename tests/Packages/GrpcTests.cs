using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A server of gRPC under random faults, and a client that keeps one channel.</summary>
public sealed class GrpcTests
{
    [Fact]
    public void A_channel_gets_right_answers_and_recovers_from_the_faults() => PackageTest.Passes(static async (world, harness) =>
    {
        List<(string Request, string Response)> calls = [];
        Machine server = world.AddMachine("server", new MachineOptions());
        Machine client = world.AddMachine("client", new MachineOptions());
        server.Boot(static (_, stop) => CreateServer().RunAsync(stop));
        client.Boot((_, stop) => KeepCallingAsync(calls, stop));
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(10), server);

        int duringFaults = calls.Count;
        await Task.Delay(TimeSpan.FromSeconds(30));
        await client.StopAsync(TimeSpan.FromSeconds(60));
        await server.StopAsync(TimeSpan.FromSeconds(60));
        Assert.True(calls.Count > duringFaults, "no call has succeeded after the faults");
        Assert.All(calls, static call => Assert.Equal(call.Request.ToUpperInvariant(), call.Response));
    });

    private static WebApplication CreateServer()
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();

        // Without TLS, the two sides cannot negotiate HTTP/2.
        builder.WebHost.ConfigureKestrel(static kestrel => kestrel.ListenAnyIP(80, static port => port.Protocols = HttpProtocols.Http2));
        builder.Services.AddGrpc();
        WebApplication server = builder.Build();
        server.MapGrpcService<Capitals>();
        return server;
    }

    private static async Task KeepCallingAsync(List<(string, string)> calls, CancellationToken stop)
    {
        using var channel = GrpcChannel.ForAddress("http://server");
        for (int number = 1; ; number++, await Task.Delay(500, stop))
        {
            try
            {
                string request = $"call {number}";
                using AsyncUnaryCall<string> call = channel.CreateCallInvoker()
                    .AsyncUnaryCall(Capitals.Method, host: null, new CallOptions(deadline: DateTime.UtcNow.AddSeconds(1)), request);
                calls.Add((request, await call));
            }
            catch (RpcException failure) when (failure.StatusCode is StatusCode.Unavailable or StatusCode.DeadlineExceeded)
            {
                // The server is down or cut off.
            }
        }
    }
}

/// <summary>A service with what protoc would generate for it, so that the build needs no protoc.</summary>
[BindServiceMethod(typeof(CapitalsBase), nameof(Bind))]
internal abstract class CapitalsBase
{
    private static readonly Marshaller<string> Text = Marshallers.Create(Encoding.UTF8.GetBytes, Encoding.UTF8.GetString);

    public static Method<string, string> Method { get; } = new(MethodType.Unary, "Capitals", nameof(ConvertAsync), Text, Text);

    public static void Bind(ServiceBinderBase binder, CapitalsBase? service) =>
        binder.AddMethod(Method, service is null ? null : new UnaryServerMethod<string, string>(service.ConvertAsync));

    public abstract Task<string> ConvertAsync(string request, ServerCallContext context);
}

internal sealed class Capitals : CapitalsBase
{
    public override async Task<string> ConvertAsync(string request, ServerCallContext context)
    {
        await Task.Delay(50, context.CancellationToken);
        return request.ToUpperInvariant();
    }
}
