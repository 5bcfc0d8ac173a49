using System.Text;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;

namespace PackageTrials.Servers;

/// <summary>A gRPC service that returns its requests, and is sometimes slow or unavailable.</summary>
internal sealed class EchoService : IServiceMethodProvider<EchoService>
{
    private static readonly Marshaller<string> Text = new(Encoding.UTF8.GetBytes, Encoding.UTF8.GetString);

    public static Method<string, string> Unary { get; } = new(MethodType.Unary, "Echo", "Unary", Text, Text);

    public static Method<string, string> Duplex { get; } = new(MethodType.DuplexStreaming, "Echo", "Duplex", Text, Text);

    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<EchoService> context)
    {
        context.AddUnaryMethod(Unary, [], static async (_, request, _) =>
        {
            await AdmitAsync();
            return request;
        });
        context.AddDuplexStreamingMethod(Duplex, [], static async (_, requests, responses, _) =>
        {
            await AdmitAsync();
            await foreach (string request in requests.ReadAllAsync())
            {
                await responses.WriteAsync(request);
            }
        });
    }

    private static async Task AdmitAsync()
    {
        if (!await WebServer.TryWorkAsync())
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "overloaded"));
        }
    }
}
