using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace PackageTrials.Workloads;

/// <summary>
/// Microsoft.Extensions.Http.Resilience and Polly: the total timeout bounds retries and hedged attempts, unsafe methods are not retried
/// if that is disabled, and an open circuit closes again. https://learn.microsoft.com/dotnet/core/resilience/http-resilience
/// </summary>
internal static class HttpWorkload
{
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan TotalTimeout = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(string server)
    {
        await using ServiceProvider services = CreateServices();
        var trial = new Trial(TotalTimeout * 3, static failure =>
            failure is HttpRequestException or ExecutionRejectedException or OperationCanceledException);
        await trial.RunAsync(async call =>
        {
            bool hedges = call.Worker % 2 == 0;
            using HttpClient client = services.GetRequiredService<IHttpClientFactory>().CreateClient(hedges ? "hedging" : "retry");
            HttpMethod method = hedges || call.Number % 2 == 0 ? HttpMethod.Put : HttpMethod.Post;
            using var request = new HttpRequestMessage(method, $"http://{server}/{call.Id}") { Content = new StringContent(call.Text) };
            Task<HttpResponseMessage> headers = client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, call.Token);
            await Check.EndsWithinAsync(TotalTimeout * 1.1, $"request {call.Id}", () => headers);
            using HttpResponseMessage response = await headers;
            // A handler's timeouts stop applying once the headers have arrived.
            using var body = new CancellationTokenSource(TotalTimeout);
            Check.Equal(call.Id + call.Text, await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(body.Token));
        });
    }

    private static ServiceProvider CreateServices()
    {
        var services = new ServiceCollection();
        services.AddHttpClient("retry").AddStandardResilienceHandler(static options =>
        {
            options.TotalRequestTimeout.Timeout = TotalTimeout;
            options.AttemptTimeout.Timeout = AttemptTimeout;
            options.Retry.Delay = TimeSpan.FromMilliseconds(50);
            options.Retry.DisableForUnsafeHttpMethods();
            OpenEarly(options.CircuitBreaker);
        });
        services.AddHttpClient("hedging").AddStandardHedgingHandler().Configure(static options =>
        {
            options.TotalRequestTimeout.Timeout = TotalTimeout;
            options.Endpoint.Timeout.Timeout = AttemptTimeout;
            options.Hedging.Delay = TimeSpan.FromMilliseconds(20);
            OpenEarly(options.Endpoint.CircuitBreaker);
        });
        return services.BuildServiceProvider();
    }

    private static void OpenEarly(HttpCircuitBreakerStrategyOptions circuit)
    {
        circuit.MinimumThroughput = 4;
        circuit.FailureRatio = 0.5;
        circuit.SamplingDuration = TimeSpan.FromSeconds(2);
        circuit.BreakDuration = TimeSpan.FromSeconds(1);
    }
}
